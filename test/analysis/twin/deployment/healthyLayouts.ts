/** Writes one healthy deployment in the layouts that projects use. */
import * as fc from 'fast-check';
import { stringify } from 'yaml';

export const HEALTHY = fc.record({
  isCluster: fc.boolean(),
  machines: fc.integer({ min: 3, max: 4 }),
  first: fc.nat(2),
  password: fc.constantFrom('', 'open-sesame'),
  volume: fc.constantFrom('./data', '/var/lib/redis', 'data', '${PWD}/data'),
  address: fc.constantFrom('ip', 'name', 'fqdn', 'mapped', 'variable'),
  isHostNetwork: fc.boolean(),
  announcesServers: fc.boolean(),
  hasOwnPorts: fc.boolean(),
  hasOwnNames: fc.boolean(),
  hasContainerNames: fc.boolean(),
  hasFolders: fc.boolean(),
  hasScript: fc.boolean(),
  alternative: fc.constantFrom(
    'compose.yml',
    'compose.dev.yml',
    'dev/compose.yml',
    'single/compose.yml',
  ),
});

export type Healthy = typeof HEALTHY extends fc.Arbitrary<infer Value> ? Value : never;
export type Files = Record<string, string>;

const image = 'redis:7.4.7';

const range = (length: number): number[] => [...Array(length).keys()];
const ipOf = (machine: number): string => `10.30.0.${machine + 11}`;

function serverCommand({ password }: Healthy, port: number, ...options: string[]): string {
  const login = password && `--requirepass ${password} --masterauth ${password}`;
  return ['redis-server --appendonly yes', `--port ${port}`, login, ...options]
    .filter(Boolean)
    .join(' ');
}

function sentinelCommand({ password }: Healthy, master: string, ...lines: string[]): string[] {
  const conf = [
    'sentinel resolve-hostnames yes',
    `sentinel monitor shop ${master} 2`,
    'sentinel down-after-milliseconds shop 2000',
    ...(password ? [`sentinel auth-pass shop ${password}`] : []),
    ...lines,
  ];
  return [
    'sh',
    '-c',
    `printf '${conf.join('\\n')}\\n' > /tmp/s.conf; exec redis-sentinel /tmp/s.conf`,
  ];
}

const CLUSTER = '--cluster-enabled yes --cluster-node-timeout 2000';

/** A Swarm stack, whose constraints put the nodes on their machines. */
export function asOneFile(one: Healthy, name = 'stack.yml'): Files {
  const services = range(one.machines).flatMap((machine) => {
    const deploy = { placement: { constraints: [`node.hostname == m${machine}`] } };
    const server = (suffix: string, options: string) => ({
      image,
      command: serverCommand(one, 6379, options),
      volumes: [`${one.volume}${suffix}:/data`],
      deploy,
    });
    if (one.isCluster) return ['a', 'b'].map((id) => [`node-${id}${machine}`, server(id, CLUSTER)]);
    const master = `redis-${one.first} 6379`;
    return [
      [`redis-${machine}`, server('', machine === one.first ? '' : `--replicaof ${master}`)],
      [`sentinel-${machine}`, { image, command: sentinelCommand(one, master), deploy }],
    ];
  });
  return { [name]: stringify({ services: Object.fromEntries(services) }) };
}

export function asFilePerMachine(one: Healthy): Files {
  const files = range(one.machines).flatMap((machine) => {
    const services = one.isCluster ? clusterServices(one, machine) : sentinelServices(one, machine);
    const folder = one.hasFolders ? `vm${machine}/` : '';
    return [
      [one.hasFolders ? `${folder}compose.yml` : `vm${machine}.yml`, stringify({ services })],
      [`${folder}.env`, `MASTER=${ipOf(one.first)}\n`],
    ];
  });
  const nodes = [7000, 7001].flatMap((port) =>
    range(one.machines).map((at) => `${ipOf(at)}:${port}`),
  );
  const script = `#!/bin/sh\nredis-cli --cluster create ${nodes.join(' ')} --cluster-replicas 1\n`;
  return {
    ...Object.fromEntries(files),
    ...(one.isCluster && one.hasScript && { 'create.sh': script }),
  };
}

function container(one: Healthy, name: string, ports: number[], more: object): object {
  return {
    image,
    ...(one.hasContainerNames && { container_name: name }),
    ...(one.isHostNetwork
      ? { network_mode: 'host' }
      : { ports: ports.map((port) => `${port}:${port}`) }),
    ...(one.address === 'mapped' && { extra_hosts: [`db-main:${ipOf(one.first)}`] }),
    ...more,
  };
}

function sentinelServices(one: Healthy, machine: number): object {
  const portOf = (at: number): number => 6379 + (one.hasOwnPorts ? at : 0);
  const hosts = {
    ip: ipOf(one.first),
    name: `vm${one.first}`,
    fqdn: `vm${one.first}.example.org`,
    mapped: 'db-main',
    variable: '${MASTER}',
  };
  const master = `${hosts[one.address]} ${portOf(one.first)}`;
  const command = serverCommand(
    one,
    portOf(machine),
    machine === one.first ? '' : `--replicaof ${master}`,
    one.announcesServers ? `--replica-announce-ip ${ipOf(machine)}` : '',
  );
  const announced = one.isHostNetwork ? [] : [`sentinel announce-ip ${ipOf(machine)}`];
  const suffix = one.hasOwnNames ? `-${machine}` : '';
  return {
    [`redis${suffix}`]: container(one, 'redis', [portOf(machine)], {
      command,
      volumes: [`${one.volume}:/data`],
    }),
    [`sentinel${suffix}`]: container(one, 'sentinel', [26379], {
      command: sentinelCommand(one, master, ...announced),
    }),
  };
}

function clusterServices(one: Healthy, machine: number): object {
  const announced =
    one.announcesServers || !one.isHostNetwork ? `--cluster-announce-ip ${ipOf(machine)}` : '';
  return Object.fromEntries(
    [7000, 7001].map((port) => [
      `node-${port}${one.hasOwnNames ? `-${machine}` : ''}`,
      container(one, `node-${port}`, [port, port + 10_000], {
        command: serverCommand(one, port, CLUSTER, announced),
        volumes: [`${one.volume}-${port}:/data`],
      }),
    ]),
  );
}

/** A single server for development, with the names and the port of the master, but another password. */
export function alternativeTo(one: Healthy, service: string): Files {
  const server = {
    image,
    container_name: 'redis',
    command: 'redis-server --requirepass only-for-development',
    ports: [`${6379 + (one.hasOwnPorts ? one.first : 0)}:6379`],
    volumes: [`${one.volume}:/data`],
  };
  const text = `# slotscope-purpose development\n${stringify({ services: { [service]: server } })}`;
  return { [one.alternative]: text };
}
