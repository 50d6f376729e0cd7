/** The rows of `faults.table.ts` for the faults of the simulated clients and the application. */
import { INSTANCES_MAX } from '../limits.ts';
import type { FaultRow } from './FaultRow.ts';

const INSTANCE = { is: 'whole', min: 0, max: INSTANCES_MAX - 1, drawn: [] } as const;

export const CLIENT_FAULTS = {
  /** An instance's card offers the pause and its end, so they have no menu entries. */
  'client.pause': {
    fields: { instance: INSTANCE },
    undoneBy: 'client.resume',
    trace: 'fault.clientPause',
    event: 'client {{instance}} is paused',
    mark: 'pause client {{instance}}',
    offers: {},
    forms: [{ lesson: 'pause {client}' }],
  },
  'client.resume': {
    fields: { instance: INSTANCE },
    trace: 'fault.clientResume',
    event: 'client {{instance}} is resumed',
    mark: 'resume client {{instance}}',
    offers: {},
    forms: [{ lesson: 'resume {client}' }],
  },
  'reply.lose': {
    fields: { node: { is: 'node' } },
    needs: 'alive',
    trace: 'fault.loseReply',
    event: 'the reply to the next write on {{node}} is set to be lost',
    mark: 'lose reply {{node}}',
    random: { weight: 2, feature: 'instances' },
    offers: {
      loseReply: {
        name: 'Lose its next reply',
        signal:
          'The node executes the next write of a simulated client, and the connection closes before the reply arrives',
        icon: 'weak',
      },
    },
    forms: [{ lesson: 'lose next reply from {node}' }],
  },
} as const satisfies Readonly<Record<string, FaultRow>>;
