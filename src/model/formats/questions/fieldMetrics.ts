/** The metrics that are named after a numeric field of INFO or CLUSTER INFO, such as `info.used_memory`. */
import type { InfoCommand } from '../../protocol/Measuring.ts';
import type { INFO_FIELDS } from './infoFields.table.ts';

export type FieldMetricName = {
  [Command in InfoCommand]: `${Command}.${(typeof INFO_FIELDS)[Command][number]}`;
}[InfoCommand];

export const INFO_COMMANDS: Readonly<Record<InfoCommand, string>> = {
  info: 'INFO',
  clusterInfo: 'CLUSTER INFO',
};

/** This checks only the form of the name. `checkMetrics` rejects a field that no server has. */
export function isFieldMetric(name: string): name is FieldMetricName {
  return /^(?:info|clusterInfo)\.[\w-]{1,64}$/.test(name);
}

export function fieldOf(name: FieldMetricName): { command: InfoCommand; field: string } {
  const [command, field = ''] = name.split('.');
  return { command: command as InfoCommand, field };
}
