import type { LinkFault } from '../WorldInput.ts';

/** Stands for a client that no fault can name, so that only `clients` puts it on a side. */
export const NO_INSTANCE = -1;

/** The group of a link fault that an instance of the clients belongs to. */
export function sideOfInstance(
  fault: Pick<LinkFault, 'clients' | 'fromInstances' | 'toInstances'>,
  instance: number,
): 'from' | 'to' | 'neither' {
  if (fault.fromInstances?.includes(instance)) return 'from';
  return fault.clients || fault.toInstances?.includes(instance) ? 'to' : 'neither';
}
