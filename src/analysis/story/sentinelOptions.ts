/** The settings of a setup's Sentinels for the masters that they watch, and the same setup with other settings. */
import type { ProcessSetup, RunSetup } from '../../protocol/RunSetup.ts';
import { isSentinel } from '../../protocol/deployment.ts';
import { mastersNamed } from '../../formats/setup/mastersNamed.ts';

/** As `sentinel <option> <master's name>` has them, and the quorum, which stands with the address. */
export interface SentinelOptions {
  readonly quorum?: number;
  readonly 'down-after-milliseconds'?: number;
  readonly 'parallel-syncs'?: number;
}

const DEFAULTS = { 'down-after-milliseconds': 30_000, 'parallel-syncs': 1 } as const;
const NAMES = ['down-after-milliseconds', 'parallel-syncs'] as const;

type Processes = Pick<RunSetup, 'processes'>;

/** Settings of the first Sentinel and its first master, who stand for all; null = nobody watches. */
export function sentinelOptions({ processes }: Processes): Required<SentinelOptions> | null {
  const { config = {} } = processes.find(isSentinel) ?? {};
  const [master] = mastersNamed(config);
  if (master === undefined) return null;
  const read = (option: (typeof NAMES)[number]): number =>
    Number(config[`sentinel ${option} ${master.name}`] ?? DEFAULTS[option]);
  return {
    quorum: master.quorum,
    'down-after-milliseconds': read('down-after-milliseconds'),
    'parallel-syncs': read('parallel-syncs'),
  };
}

/** All Sentinels are told so, of each master. */
export function withSentinelOptions<P extends Pick<ProcessSetup, 'kind' | 'config'>>(
  processes: readonly P[],
  options: SentinelOptions,
): readonly P[] {
  return processes.map((process) =>
    isSentinel(process)
      ? { ...process, config: changedLines(process.config ?? {}, options) }
      : process,
  );
}

function changedLines(
  config: Readonly<Record<string, string>>,
  { quorum, ...others }: SentinelOptions,
): Readonly<Record<string, string>> {
  const changed = { ...config };
  for (const { line, name, ip, port, quorum: former } of mastersNamed(config)) {
    changed[line] = `${ip} ${port} ${quorum ?? former}`;
    for (const [option, wanted] of Object.entries(others))
      changed[`sentinel ${option} ${name}`] = String(wanted);
  }
  return changed;
}

/** Options that differ, with their value in the second setup. */
export function changedOptions(
  from: Processes,
  to: Processes,
): readonly (readonly [option: string, value: number])[] {
  const [former, present] = [sentinelOptions(from), sentinelOptions(to)];
  if (former === null || present === null) return [];
  return (['quorum', ...NAMES] as const)
    .filter((option) => former[option] !== present[option])
    .map((option) => [option, present[option]] as const);
}
