/** Turns one statement into one sentence. */
import type {
  LabStatement,
  OutcomeStatement,
  Statement,
  WarningStatement,
} from '../../../analysis/runs/headline/Statement.ts';
import type { T } from '../../i18n/translate.ts';
import { SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import type { Cast } from './Cast.ts';
import { describeExplanation, describeOutage, describeSplit, describeWait } from './outageWords.ts';
import { describeOutcome, describeWrites } from './outcomeWords.ts';
import { describeActivity } from './activityWords.ts';
import { describeOperationStatement } from './operationWords.ts';
import { describeVersionWarning } from './versionWords.ts';
import {
  describeEarlyAssignment,
  describeExposed,
  describeHazard,
  describeLag,
  describeProblem,
  describeUnreplicated,
} from './warningWords.ts';
import { describeLoad } from './loadWords.ts';
import { describeFailedStarts } from './failedStartWords.ts';
import { formatNames } from './formatNames.ts';

export function formatStatement(statement: Statement, cast: Cast, t: T): string {
  switch (statement.kind) {
    case 'starting':
    case 'outage':
      return describeOutage(statement, cast, t);
    case 'wait':
      return describeWait(statement, cast, t);
    case 'reason':
    case 'fixedAddress':
    case 'needsOperator':
    case 'spreading':
    case 'dissolved':
    case 'slotsLost':
      return describeExplanation(statement, cast, t);
    case 'splitBrain':
    case 'splitUntil':
    case 'partitionedMaster':
      return describeSplit(statement, cast, t);
    case 'lost':
    case 'atRisk':
    case 'noLoss':
      return describeWrites(statement, cast, t);
    case 'forming':
    case 'strayMeet':
    case 'moving':
    case 'slotOpen':
    case 'leftOpen':
    case 'oldKeys':
    case 'rollout':
    case 'rolloutWait':
    case 'rolloutOutages':
    case 'restart':
    case 'fullSync':
    case 'resync':
    case 'forgotten':
    case 'relearned':
    case 'unfinishedJob':
      return describeActivity(statement, cast, t);
    case 'operation':
    case 'operationFailure':
    case 'operationClients':
      return describeOperationStatement(statement, cast, t);
    case 'load':
    case 'loadReason':
    case 'stall':
    case 'hotspot':
    case 'bufferEvictions':
    case 'loadTotal':
      return describeLoad(statement, cast, t);
    case 'failedStart':
      return describeFailedStarts(statement.failures, t);
    default:
      return describeState(statement, cast, t);
  }
}

function describeState(
  statement: WarningStatement | OutcomeStatement | LabStatement,
  cast: Cast,
  t: T,
): string {
  switch (statement.kind) {
    case 'lab': {
      const { state, nodes, master } = statement;
      const names = formatNames(nodes, cast.nameOf, t);
      return t(`headline.lab_${state}`, {
        count: nodes.length,
        names,
        master: cast.nameOf(master),
      });
    }
    case 'cause':
      return describeProblem(statement.cause, cast.nameOf, t, statement.isOfOldMaster);
    case 'hazard':
      return describeHazard(statement.hazard, cast, t);
    case 'version':
      return describeVersionWarning(statement.warning, cast, t);
    case 'slotless':
      return t('headline.slotless', { name: cast.nameOf(statement.node) });
    case 'exposed':
      return describeExposed(statement.exposed, cast, t);
    case 'unreplicated':
      return describeUnreplicated(statement.count, statement.exposed, cast, t);
    case 'lag':
      return describeLag(statement.lag, cast, t);
    case 'earlyAssignment':
      return describeEarlyAssignment(statement.assignment, cast, t);
    case 'noRollback':
      return t('headline.noRollback', { server: SERVER_LABELS[statement.server] });
    default:
      return describeOutcome(statement, cast, t);
  }
}
