/** The engine behind its only door, for a live host. */
import {
  attachSink,
  isAccepting,
  judgeNow,
  latencyUs,
  linkFaults,
  nodeFaults,
  nodeMemory,
  nodePorts,
  nodeStatuses,
  sentinelViews,
  whyUnsettled,
} from '../../engine/index.ts';
import { engineDoor } from '../engineDoor.ts';
import type { LiveEngine } from './LiveEngine.ts';

export const liveEngineDoor: LiveEngine = {
  ...engineDoor,
  isAccepting,
  nodeMemory,
  nodePorts,
  nodeStatuses,
  sentinelViews,
  latencyUs,
  linkFaults,
  nodeFaults,
  whyUnsettled,
  judgeNow,
  attachSink,
};
