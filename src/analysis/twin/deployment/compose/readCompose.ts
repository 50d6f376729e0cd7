/** Resolves a Compose project into workloads. */
import { mappedHosts, networksOf, portOf } from '../../../../model/formats/compose/serviceKeys.ts';
import { hasUnknown } from '../../shell/Unknowns.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import type { Container } from '../container/Container.ts';
import { leftOut } from '../container/leftOut.ts';
import { startPod } from '../container/startPod.ts';
import { ASSUMED_MACHINES, checkedCount, unknownKeys, type Project } from '../Project.ts';
import { problemAt } from '../problemAt.ts';
import { layerFacts } from '../stacks.ts';
import {
  joinResolved,
  NO_RULES,
  type Pod,
  type ResolvedFiles,
  type DeploymentSize,
} from '../Workload.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { addSentinels } from './addSentinels.ts';
import { ComposeFile } from './ComposeFile.ts';
import { servicesOf } from '../../../../model/formats/compose/layers.ts';
import { containerOfService } from './containerOfService.ts';
import { readBridges } from './colocateProjects.ts';
import { composeProxyFacts } from './composeProxyFacts.ts';
import { overrideFacts } from './composeStacks.ts';
import { claimsOf } from './conflicts.ts';
import { countKeyOf, scalingOf } from './scaling.ts';
import type { Stack } from './Stack.ts';
import { supervised } from './supervised.ts';
import { isForSwarm, swarmPlacement } from './swarmPlacement.ts';
import { baseName } from '../../../../model/base/paths.ts';

const IRRELEVANT = `x-* annotations attach blkio_config cap_* cgroup* cpu* credential_spec depends_on develop device* dns* domainname
  expose extends extra_hosts external_links gpus group_add healthcheck init ipc isolation label* links logging log_* mac_address
  mem_reservation mem_swappiness memswap_limit oom_* pid pids_limit platform privileged profiles pull_* read_only runtime
  security_opt shm_size stdin_open stop_signal storage_opt sysctls tmpfs tty ulimits user userns_mode uts networks ports
  deploy.labels deploy.restart_policy.max_attempts deploy.restart_policy.window
  deploy.*_config deploy.endpoint_mode deploy.resources.reservations
  deploy.resources.limits.cpus deploy.resources.limits.pids`;

/** Only this many ports of a published range are read. */
const RANGE_MAX = 32;

/** @param isOrdered whether the user has named the files */
export function readCompose(
  layers: readonly Tree[],
  project: Project,
  isOrdered: boolean,
): ResolvedFiles {
  const compose = new ComposeFile(layers, project);
  const services = compose.activeServices();
  const isSwarm =
    isStackDeployed(layers, project) ||
    isForSwarm(
      compose.root,
      services.map(([, service]) => service),
    );
  const isVersion1 = layers.some((layer) => servicesOf(layer) === layer);
  const stack = {
    project,
    compose,
    layers,
    services,
    isSwarm,
    isVersion1,
    file: layers.at(-1)?.at.file ?? '',
  };
  const layered = layerFacts(layers);
  const containers = services.map(([name, service]) => ({
    service,
    container: supervised(containerOfService(name, service, compose, project), service, stack),
  }));
  const { workloads, calls } = joinResolved(
    containers.map(({ container, service }) => readService(container, service, stack)),
  );
  for (const { container, service } of containers)
    if (!workloads.some(({ name }) => name === container.name))
      project.facts.push(...composeProxyFacts(container, service, stack, workloads));
  return {
    calls,
    workloads: workloads.map((one) => ({
      ...one,
      facts: [...layered, ...overrideFacts(one.name, layers, isOrdered), ...one.facts],
    })),
  };
}

/** Whether a given script passes one of the files to `docker stack deploy`. */
function isStackDeployed(layers: readonly Tree[], { files }: Project): boolean {
  const commands = files.flatMap(
    ({ text }) => text.match(/(?<![^\n])[^#\n]*docker stack deploy .*/g) ?? [],
  );
  const names = new Set(commands.flatMap((command) => command.split(/[\s="']+/).map(baseName)));
  return layers.some(({ at }) => names.has(baseName(at.file)));
}

function networkOf(
  service: Tree,
): Pick<Pod, 'hasHostNetwork' | 'published' | 'publishedOn' | 'networks'> {
  const modes = [service.get('network_mode').text(), service.get('net').text()];
  return {
    hasHostNetwork: modes.some((mode) => mode && mode !== 'bridge'),
    published: publishedPorts(service.get('ports')),
    publishedOn: service.get('ports').items.flatMap((item) => portOf(item).ip || []),
    networks: networksOf(service),
  };
}

function readService(container: Container, service: Tree, stack: Stack): ResolvedFiles {
  const { project, compose, isSwarm, file } = stack;
  const { name } = container;
  const count = countKeyOf(service, stack);
  const isGlobal = isSwarm && service.get('deploy.mode').peek === 'global';
  const copies = count.count() ?? (isGlobal ? ASSUMED_MACHINES : 1);
  const hostname = service.get('hostname').text() ?? name;
  const substitute = (path: string) => project.namesake(path);
  const { processes, calls, facts } = startPod(
    name,
    [container],
    { project, hostname, before: [], substitute },
    0,
  );
  const sent = calls.map((call) => ({
    ...call,
    from: copies === 1 ? name : `${name}-1`,
    scope: file,
  }));
  const problems = facts.filter(({ severity }) => severity !== undefined);
  if (processes.length === 0 && problems.length > 0) project.facts.push(...problems);
  else if (processes.length === 0) noteOther(container, service, project);
  if (processes.length === 0 || copies === 0)
    return { workloads: [], calls: copies === 0 ? [] : sent };
  const pods = Array.from({ length: checkedCount(copies, count.at) }, (_, at): Pod => ({
    name: copies === 1 ? name : `${name}-${at + 1}`,
    hostnames: [hostname, ...namesOf(name, service, stack, at + 1)],
    labels: new Map([['service', name]]),
    processes,
    machine: isSwarm ? undefined : `docker:${file}`,
    ...networkOf(service),
    mappedHosts: mappedHosts(service.get('extra_hosts')),
  }));
  const placement = isSwarm ? swarmPlacement(name, service, copies, stack.layers) : NO_RULES;
  service.get('deploy.mode').oneOf('replicated');
  const workload = {
    name,
    at: service.at,
    scope: file,
    pods,
    placement,
    bridges: readBridges(service, stack),
    claims: claimsOf(service),
    ...scalingOf(service, stack),
    knowsAllHosts: !hasOutsideHosts(service, compose),
    resize: (size: DeploymentSize, now: DeploymentSize) =>
      addSentinels(container, service, stack, size, now),
    facts: [
      ...facts,
      ...(isGlobal ? [guessedCount(name, service, copies)] : []),
      ...unsetVariables(service, compose),
      ...unknownKeys(name, service.ignore(IRRELEVANT)),
    ],
  };
  return { workloads: [workload], calls: sent };
}

function guessedCount(name: string, service: Tree, count: number): Fact {
  const { at } = service.get('deploy.mode');
  return problemAt('warning', 'unknownCount', name, at, { name, count });
}

function hasOutsideHosts(service: Tree, compose: ComposeFile): boolean {
  return (
    service.has('extra_hosts', 'external_links', 'network_mode', 'net') ||
    compose.root.get('networks').children.some((one) => one.has('external'))
  );
}

/**
 * A service may be a server if its image is built from files that were not provided, or comes from a variable,
 * or if its health check queries a server in its own container.
 */
function noteOther(container: Container, service: Tree, { facts }: Project): void {
  const { image, build } = container;
  const isUnseen =
    hasUnknown(image) || (build === undefined && service.get('build').unread().length > 0);
  const test = service.get('healthcheck.test');
  const check = [test, ...test.items].map(({ peek }) => peek).join(' ');
  const checksItself = /(?:redis|valkey)-cli\b(?!.* -[hu] (?!localhost|127\.))/.test(check);
  const hasPort = service.get('ports').items.some(({ peek }) => /(?:^|:)2?6379(?:\/|$)/.test(peek));
  const isOpaque = container.argv.length === 0 && !/proxy/i.test(image);
  facts.push(...leftOut(container, isUnseen, isOpaque && (checksItself || (isUnseen && hasPort))));
}

function namesOf(name: string, service: Tree, stack: Stack, number: number): readonly string[] {
  const project = stack.compose.name;
  const links = stack.services.flatMap(([, other]) =>
    other.get('links').items.map(({ peek }) => peek.split(':')),
  );
  return [
    name,
    `tasks.${name}`,
    ...['-', '_'].flatMap((mark) => [
      [project, name].join(mark),
      [project, name, number].join(mark),
    ]),
    service.get('container_name').text() ?? name,
    ...links.flatMap(([target, alias]) => (target === name && alias ? [alias] : [])),
    ...service
      .get('networks')
      .children.flatMap((network) => [
        network.get('ipv4_address').peek || name,
        ...network.get('aliases').texts(),
      ]),
  ];
}

function publishedPorts(ports: Tree): ReadonlyMap<number, number> {
  return new Map(
    ports.items.map(portOf).flatMap(({ published: outer, target: inner }) => {
      const [first = NaN, last = first] = outer.split('-').map(Number);
      const length = Math.min(last - first + 1, RANGE_MAX) || 0;
      return Array.from(
        { length },
        (_, at) => [first + at, Number.parseInt(inner, 10) + at] as const,
      );
    }),
  );
}

function unsetVariables(service: Tree, { unset }: ComposeFile): readonly Fact[] {
  const placesOf = (tree: Tree): readonly string[] => [
    `${tree.at.file}:${tree.at.line}`,
    ...tree.children.flatMap(placesOf),
  ];
  const own = new Set(placesOf(service));
  const names = new Set(
    unset.filter(({ file, line }) => own.has(`${file}:${line}`)).map(({ name }) => name),
  );
  return names.size === 0 ? [] : [fact('assumeVariableDefaults', { names: [...names].join(', ') })];
}
