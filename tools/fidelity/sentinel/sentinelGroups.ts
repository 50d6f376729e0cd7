/**
 * Groups the recordings of the Sentinel experiments. The split-brain recordings have a group for
 * each min-replicas value.
 */
import type { RecordedFile, RecordedRun } from '../Recorded.ts';
import type { RecordedGroup } from '../RecordedGroup.ts';
import { DEFAULT_SCENARIO, type ScenarioOptions } from '../ScenarioOptions.ts';
import type { SentinelScenario } from './runSentinelTrial.ts';

export function sentinelGroups(
  scenario: SentinelScenario,
  fileName: string,
  file: RecordedFile,
  clean: readonly RecordedRun[],
): RecordedGroup[] {
  const options: ScenarioOptions = {
    ...DEFAULT_SCENARIO,
    scenario,
    masters: 1,
    replicas: file.replicas ?? 2,
    sentinels: file.sentinels ?? 3,
    quorum: file.quorum ?? 2,
    downAfterMs: file.downAfter ?? clean[0]?.da ?? 1000,
    failoverTimeoutMs: file.failoverTimeout ?? 10_000,
  };
  if (scenario !== 'sentinel-split') return [{ name: fileName, options, runs: clean }];
  const keyOf = ({ minrep = 0, maxlag = 0 }: RecordedRun): string =>
    `min-replicas=${minrep} max-lag=${maxlag}`;
  return [...new Set(clean.map(keyOf))].map((key) => {
    const runs = clean.filter((run) => keyOf(run) === key);
    const {
      minrep: minReplicas = 0,
      maxlag: maxLag = 0,
      withS: withSentinel = false,
    } = runs[0] ?? {};
    return {
      name: `${fileName} ${key}`,
      options: { ...options, minReplicas, maxLag, withSentinel },
      runs,
    };
  });
}
