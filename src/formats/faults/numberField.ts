import { FAULT_ROWS, type FaultType } from '../../protocol/faults/faults.table.ts';

/** The field that holds a fault's number: at most one has to be said. */
export function numberField(type: FaultType): string {
  const fields = Object.entries(FAULT_ROWS[type].fields);
  return fields.find(([, field]) => field.is === 'whole')?.[0] ?? '';
}
