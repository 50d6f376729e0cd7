/** A Kubernetes API server on loopback, without nodes. It validates resources, and runs nothing. */
import { spawn, type ChildProcess } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { runIn, type Output } from './programs.ts';

const START_MS_MAX = 180_000;

export class ApiServer {
  readonly #folder: string;
  readonly #port: number;
  readonly #token = randomUUID();
  readonly #children: ChildProcess[] = [];

  /** @param port the first of three ports */
  constructor(folder: string, port: number) {
    this.#folder = folder;
    this.#port = port;
  }

  async start(): Promise<void> {
    const [clients, peers] = [1, 2].map((offset) => `http://127.0.0.1:${this.#port + offset}`);
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
    writeFileSync(
      join(this.#folder, 'key.pem'),
      privateKey.export({ type: 'pkcs1', format: 'pem' }),
    );
    writeFileSync(join(this.#folder, 'tokens.csv'), `${this.#token},fixes,1,system:masters\n`);
    this.#spawn(`etcd --unsafe-no-fsync --listen-client-urls ${clients} --advertise-client-urls ${clients}
      --listen-peer-urls ${peers} --initial-advertise-peer-urls ${peers} --initial-cluster default=${peers}`);
    this.#spawn(`kube-apiserver --etcd-servers ${clients} --bind-address 127.0.0.1 --advertise-address 127.0.0.1
      --secure-port ${this.#port} --endpoint-reconciler-type none --cert-dir certs --token-auth-file tokens.csv
      --service-account-issuer fixes --service-account-key-file key.pem --service-account-signing-key-file key.pem
      --disable-admission-plugins ServiceAccount`);
    const end = Date.now() + START_MS_MAX;
    while (!this.#kubectl(['get', 'namespace', 'default']).isSuccess) {
      if (Date.now() > end) throw new Error('kube-apiserver did not start.');
      await pause(500);
    }
  }

  /** Installs the definition of an operator's resource. */
  define(file: string): void {
    const applied = this.#kubectl(['apply', '--server-side', '--force-conflicts', '-f', file]);
    if (!applied.isSuccess) throw new Error(applied.stderr);
    this.#kubectl(['wait', '--for', 'condition=established', '-f', file]);
  }

  validate(manifests: string): Output {
    return this.#kubectl(['create', '--dry-run=server', '--validate=strict', '-f', '-'], manifests);
  }

  stop(): void {
    for (const child of this.#children) child.kill('SIGKILL');
  }

  #spawn(command: string): void {
    const [program = '', ...args] = command.split(/\s+/);
    this.#children.push(spawn(program, args, { cwd: this.#folder, stdio: 'ignore' }));
  }

  #kubectl(args: readonly string[], input = ''): Output {
    const server = [
      '--server',
      `https://127.0.0.1:${this.#port}`,
      '--certificate-authority',
      'certs/apiserver.crt',
    ];
    return runIn(this.#folder, ['kubectl', ...server, '--token', this.#token, ...args], input);
  }
}
