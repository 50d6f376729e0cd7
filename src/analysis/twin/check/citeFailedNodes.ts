/** Points a finding about a failure to the lines of a text that list the failed nodes. */
import type { FailureDomain } from '../../../model/protocol/ResilienceReport.ts';
import type { Twin } from '../plan/twinOf.ts';
import type { TextReading } from '../texts/TextReading.ts';
import type { Sources } from './Sources.ts';
import type { Evidence, TwinFinding } from './TwinFinding.ts';

/** The finding cites the first text that lists the most of its nodes. It is unchanged if no text has lines for them. */
export function citeFailedNodes(finding: TwinFinding, twin: Twin, sources: Sources): TwinFinding {
  const nodes = domainsOf(finding.evidence).flatMap((place) => place.nodes);
  const [best] = sources.texts
    .filter(([source]) => !sources.servers.has(source))
    .map(([file, reading]) => ({
      file,
      lines: [...new Set(nodes.flatMap((node) => lineOfNode(reading, twin, node) ?? []))],
    }))
    .toSorted((a, b) => b.lines.length - a.lines.length);
  const [line, ...otherLines] = best?.lines.toSorted((a, b) => a - b) ?? [];
  if (best === undefined || line === undefined) return finding;
  return { ...finding, file: best.file, line, otherLines };
}

function domainsOf(evidence: Evidence): readonly FailureDomain[] {
  if (evidence.kind === 'singlePoint') return evidence.point.failures.map(({ place }) => place);
  return 'failure' in evidence ? [evidence.failure.place] : [];
}

/** A node list has a node's ID, and a configuration file has its address. */
function lineOfNode(reading: TextReading, twin: Twin, node: number): number | undefined {
  const { files, host = -1, port, name } = twin.setup.processes[node] ?? {};
  const id = typeof files?.nodesConf === 'object' ? files.nodesConf.id : undefined;
  if (reading.kind !== 'conf') return reading.nodes?.find((one) => one.id === id)?.line;
  const addresses = [
    `${twin.setup.hosts[host]?.ip}:${port}`,
    ...twin.places.flatMap(([address, own]) => (own === name ? address : [])),
  ].map((address) => ` ${address.replace(/:(?=\d+$)/, ' ')} `);
  return reading.confs
    ?.flatMap(({ directives }) => directives)
    .find((one) => addresses.some((address) => `${one.name} ${one.value} `.includes(address)))
    ?.line;
}
