/**
 * Runs the pods of a rendered StatefulSet on loopback addresses, and takes the steps of its controller.
 * It shares no code with the engine's supervisor. A pod keeps its address when it is replaced.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Container } from './Container.ts';
import { createImage } from './image.ts';
import type { ContainerSpec, Manifests } from './render.ts';

const POD_START_MS = 5_000;
const ENDPOINTS_MS = 200;
const HOSTS_BYTES = 4_096;

interface Pod {
  readonly name: string;
  readonly ip: string;
  init: readonly Container[];
  containers: readonly Container[];
  isTerminating: boolean;
  createdAtMs: number;
}

export class RealRelease {
  readonly pods: readonly Pod[];
  readonly #manifests: Manifests;
  readonly #work: string;
  readonly #subnet: string;
  readonly #image: readonly string[];
  readonly #timer: NodeJS.Timeout;
  #addresses = new Map<string, string>();

  /** @param subnet the first three numbers of the pods' addresses, within 127.0.0.0/8 */
  constructor(manifests: Manifests, work: string, subnet: string) {
    const { metadata, spec } = manifests.set;
    [this.#manifests, this.#work, this.#subnet] = [manifests, work, subnet];
    this.#image = createImage(join(work, 'image'));
    this.pods = Array.from({ length: spec.replicas }, (_, ordinal) => ({
      name: `${metadata.name}-${ordinal}`,
      ip: `${subnet}.${ordinal + 1}`,
      init: [],
      containers: [],
      isTerminating: false,
      createdAtMs: 0,
    }));
    this.#publish();
    this.#timer = setInterval(() => this.#publish(), ENDPOINTS_MS);
  }

  /** Returns the pod that a hostname or an address stands for. */
  podAt(host: string): Pod | undefined {
    return this.pods.find(({ ip }) => ip === (this.#addresses.get(host) ?? host));
  }

  isReady({ containers, isTerminating }: Pod): boolean {
    return !isTerminating && containers.length > 0 && containers.every((one) => one.isReady);
  }

  /** Resolves when the init containers have succeeded, and the others have been started. */
  async create(pod: Pod, isFirst: boolean): Promise<void> {
    const { spec } = this.#manifests.set.spec.template;
    // The claims are not among these volumes, so they keep their files.
    for (const { name, configMap } of spec.volumes) {
      const folder = join(this.#work, pod.name, name);
      rmSync(folder, { recursive: true, force: true });
      mkdirSync(folder, { recursive: true });
      const files = this.#manifests.configMaps.find((one) => one.metadata.name === configMap?.name);
      for (const [file, text] of Object.entries(files?.data ?? {}))
        writeFileSync(join(folder, file), text, { mode: 0o755 });
    }
    const containerOf = (one: ContainerSpec): Container =>
      new Container(
        one,
        this.#sandboxOf(pod, one),
        join(this.#work, `${pod.name}-${one.name}.log`),
        spec.terminationGracePeriodSeconds * 1_000,
      );
    pod.init = (spec.initContainers ?? []).map(containerOf);
    pod.containers = spec.containers.map(containerOf);
    pod.isTerminating = false;
    pod.createdAtMs = performance.now();
    for (const one of pod.init)
      if (!(await one.runOnce())) throw new Error(`${one.spec.name} has failed in ${pod.name}`);
    for (const one of pod.containers) void one.supervise(isFirst);
  }

  async replace(pod: Pod, isForced: boolean): Promise<void> {
    await this.#delete(pod, isForced);
    await sleep(POD_START_MS);
    await this.create(pod, false);
  }

  async stop(): Promise<void> {
    await Promise.all(this.pods.map((pod) => this.#delete(pod, true)));
    clearInterval(this.#timer);
  }

  async #delete(pod: Pod, isForced: boolean): Promise<void> {
    pod.isTerminating = true;
    this.#publish();
    await Promise.all([...pod.init, ...pod.containers].map((one) => one.delete(isForced)));
  }

  /** A Service leads to its oldest ready pod. Without one, it leads to an address where nothing listens. */
  #publish(): void {
    const { set, services } = this.#manifests;
    const ready = this.pods
      .toSorted((a, b) => a.createdAtMs - b.createdAtMs)
      .find((pod) => this.isReady(pod));
    const hosts = [
      ...this.pods.map(({ name, ip }) => [`${name}.${set.spec.serviceName}`, ip] as const),
      ...services.map(({ metadata, spec }) => {
        const own = this.pods.find(({ name }) => Object.values(spec.selector).includes(name));
        return [metadata.name, (own ?? ready)?.ip ?? `${this.#subnet}.254`] as const;
      }),
    ];
    this.#addresses = new Map(
      hosts.flatMap(([name, ip]) => [
        [name, ip],
        [`${name}.default.svc.cluster.local`, ip],
      ]),
    );
    const text = [...this.#addresses].map(([name, ip]) => `${ip} ${name}\n`).join('');
    // The file is mounted and being read, so it is overwritten in place and never truncated.
    writeFileSync(join(this.#work, 'image/etc/hosts'), text.padEnd(HOSTS_BYTES, '\n'), {
      flag: 'r+',
    });
  }

  #sandboxOf({ name, ip }: Pod, { env = [], volumeMounts }: ContainerSpec): readonly string[] {
    const links = this.#manifests.services.flatMap(({ metadata, spec }) =>
      spec.ports.map((one) => {
        const variable = `${metadata.name}_SERVICE_PORT_${one.name}`;
        return [variable.toUpperCase().replaceAll('-', '_'), String(one.port)];
      }),
    );
    // The only variable without a value is the pod's name.
    const variables = [
      ...links,
      ...env.map((one) => [one.name, one.value ?? name]),
      ['POD_IP', ip],
    ];
    const mounts = volumeMounts.flatMap(({ name: volume, mountPath, subPath }) => {
      const folder = join(this.#work, name, volume, subPath ?? '');
      mkdirSync(folder, { recursive: true });
      return ['--bind', folder, mountPath];
    });
    return [
      ...this.#image,
      '--hostname',
      name,
      ...mounts,
      ...variables.flatMap((pair) => ['--setenv', ...pair]),
    ];
  }
}
