/**
 * Computes which fault actions are available for the selected nodes. The fault toolbar, the context
 * menu, the keyboard shortcuts and the command palette all use this data. The faults are defined in
 * `protocol/faults/faults.table.ts`. An action that would have no effect carries a reason code.
 */
import { hasPods } from '../../model/formats/setup/supervisionOf.ts';
import { ProcessState } from '../../model/protocol/Frame.ts';
import {
  FAULT_ROWS,
  FAULT_TYPES,
  type FaultAction,
  type FaultIcon,
  type FaultInput,
  type FaultType,
} from '../../model/protocol/faults/faults.table.ts';
import {
  NEEDS,
  type Need,
  type NodeState,
  type FaultActionRow,
} from '../../model/protocol/faults/FaultRow.ts';
import type { SupervisorView } from '../../model/protocol/supervisor/SupervisorView.ts';
import type {
  LinkFault,
  NodeFault,
  NodeIndex,
  WorldInput,
} from '../../model/protocol/WorldInput.ts';

interface FaultActionSpec extends FaultActionRow {
  readonly type: FaultType;
  readonly icon: FaultIcon;
}

/** The definition of each fault action, in menu order. */
export const FAULT_ACTION_SPECS = Object.fromEntries(
  FAULT_TYPES.flatMap((type) =>
    Object.entries(FAULT_ROWS[type].offers).map(([action, offer]) => [action, { ...offer, type }]),
  ),
) as unknown as Readonly<Record<FaultAction, FaultActionSpec>>;

export const FAULT_ACTIONS = Object.keys(FAULT_ACTION_SPECS) as readonly FaultAction[];

/** The distinct keyboard shortcuts, in the format that `Kbd` displays. */
export const FAULT_KEYS = [
  ...new Set(FAULT_ACTIONS.flatMap((action) => FAULT_ACTION_SPECS[action].keys ?? [])),
];

/** The actions that apply to the whole deployment, whichever nodes are selected. */
export const ROLLOUT_ACTIONS = FAULT_ACTIONS.filter((action) =>
  FAULT_ACTION_SPECS[action].type.startsWith('rollout.'),
);

/** Whether an action applies to the selected nodes. */
export function needsSelection(action: FaultAction): boolean {
  return action !== 'heal' && !ROLLOUT_ACTIONS.includes(action);
}

export type WhyNot =
  | 'nothingSelected'
  | 'alreadyDown'
  | 'isRunning'
  | 'notPaused'
  | 'alreadyPaused'
  | 'hasPower'
  | 'noPower'
  | 'inForce'
  | 'notInForce'
  | 'everyone'
  | 'noPod'
  | 'notReplica'
  | 'noRollout'
  | 'rolloutNotPaused'
  | 'nothingToHeal'
  | 'notAllowed';

export interface FaultContext {
  readonly group: readonly NodeIndex[];
  /** The `ProcessState` of every node. */
  readonly states: readonly number[];
  /** The masters and the Sentinels, to which no replication stream is sent. */
  readonly notReplicas?: readonly NodeIndex[];
  readonly faults: readonly LinkFault[];
  readonly nodeFaults: readonly NodeFault[];
  readonly supervisor?: SupervisorView | undefined;
  readonly hasApplication?: boolean;
  readonly accepts?: (input: WorldInput) => boolean;
  readonly hasSharedMachineOnly?: boolean;
  /** The actions that the open challenge allows. Absent if every action is allowed. */
  readonly allows?: readonly string[] | undefined;
}

export type FaultActionPlan =
  | { readonly canAct: true; readonly inputs: readonly WorldInput[] }
  | { readonly canAct: false; readonly whyNot: WhyNot };

interface Target {
  readonly fits: (node: NodeIndex, context: FaultContext) => boolean;
  readonly whyNot: WhyNot;
}

/** The actions that apply to only one kind of node. */
const TARGETS: Partial<Record<FaultAction, Target>> = {
  deletePod: {
    fits: (node, { supervisor }) => hasPods(supervisor?.containers[node]?.supervisor ?? 'none'),
    whyNot: 'noPod',
  },
  slowReplica: {
    fits: (node, { notReplicas = [] }) => !notReplicas.includes(node),
    whyNot: 'notReplica',
  },
};

export function decideFault(action: FaultAction, context: FaultContext): FaultActionPlan {
  if (!isAllowedIn(action, context)) return no('notAllowed');
  if (action === 'heal') return heal(context.faults);
  if (ROLLOUT_ACTIONS.includes(action)) return decideRollout(action, context);
  const { states } = context;
  if (context.group.length === 0) return no('nothingSelected');
  const target = TARGETS[action];
  const group = context.group.filter((node) => target?.fits(node, context) ?? true);
  if (target !== undefined && group.length === 0) return no(target.whyNot);
  const { type, needs = FAULT_ROWS[type].needs } = FAULT_ACTION_SPECS[action];
  if (needs === undefined) {
    const others = [...states.keys()].filter(
      (node) => !group.includes(node) && states[node] !== ProcessState.removed,
    );
    return others.length > 0 ? yes([linkFault(action, group, others)]) : no('everyone');
  }
  const fit: readonly string[] = NEEDS[needs];
  const able = group.filter((node) => fit.includes(STATES[states[node] ?? -1] ?? ''));
  if (able.length === 0) return no(whyNotIn(needs, context));
  const left = able.filter((node) => hasEffect(type, node, context.nodeFaults));
  const targets = affectsAllNodes(action, context) ? left.slice(0, 1) : left;
  if (targets.length > 0) return yes(targets.map((node) => input(action, { node })));
  return no(FAULT_ROWS[type].lasts === undefined ? 'notInForce' : 'inForce');
}

function decideRollout(action: FaultAction, { supervisor }: FaultContext): FaultActionPlan {
  const state = supervisor?.rollouts.at(-1)?.state;
  if (action === 'pauseRollout' && state !== 'running') return no('noRollout');
  if (action === 'resumeRollout' && state !== 'paused') return no('rolloutNotPaused');
  return yes([input(action, {})]);
}

export function isAllowedIn(
  action: FaultAction,
  { allows, accepts }: Pick<FaultContext, 'allows' | 'accepts'>,
): boolean {
  if (accepts?.(input(action, {})) === false) return false;
  return allows?.includes(FAULT_ACTION_SPECS[action].type) ?? true;
}

/** An upgrade is a rollout, and no challenge has it. */
export function offersUpgrade(context: Pick<FaultContext, 'allows' | 'accepts'>): boolean {
  return context.allows === undefined && ROLLOUT_ACTIONS.some((one) => isAllowedIn(one, context));
}

/** Whether the action affects the only machine, and so all nodes. */
export function affectsAllNodes(action: FaultAction, context: FaultContext): boolean {
  const { isOfMachine = false } = FAULT_ROWS[FAULT_ACTION_SPECS[action].type];
  return isOfMachine && context.hasSharedMachineOnly === true;
}

function isUndoing(action: FaultAction): boolean {
  return FAULT_ROWS[FAULT_ACTION_SPECS[action].type].undoneBy === undefined;
}

/**
 * Returns the fault action for a keyboard shortcut that several actions share. Prefers the undo
 * action if there is a fault to undo.
 */
export function actionOfKey(keys: string, context: FaultContext): FaultAction {
  const sharing = FAULT_ACTIONS.filter((action) => FAULT_ACTION_SPECS[action].keys === keys);
  const undoing = sharing.find(
    (action) => isUndoing(action) && decideFault(action, context).canAct,
  );
  return undoing ?? (sharing[0] as FaultAction);
}

/**
 * Whether to show a fault action in the UI. If several actions share a shortcut, only one is shown.
 * An undo action that is not in the toolbar is shown only if there is a fault to undo.
 */
export function isWorthShowing(action: FaultAction, context: FaultContext): boolean {
  const { keys, toolbar } = FAULT_ACTION_SPECS[action];
  if (!isAllowedIn(action, context)) return false;
  // The other clients only repeat the command, which shows nothing.
  if (action === 'loseReply' && context.hasApplication !== true) return false;
  if (keys !== undefined && actionOfKey(keys, context) !== action) return false;
  return toolbar !== undefined || !isUndoing(action) || decideFault(action, context).canAct;
}

/** The fault actions that apply to the network links between two groups of nodes. */
export const LINK_ACTIONS = FAULT_ACTIONS.filter(
  (action) => 'from' in FAULT_ROWS[FAULT_ACTION_SPECS[action].type].fields,
);

/** Builds a fault that affects all links between two groups of nodes. */
export function linkFault(
  action: FaultAction,
  from: readonly NodeIndex[],
  to: readonly NodeIndex[],
): WorldInput {
  return input(action, { from, to });
}

/** Builds a fault input from its target nodes and the fixed fields in the fault table. */
function input(action: FaultAction, whom: Readonly<Record<string, unknown>>): WorldInput {
  const { type, with: fields } = FAULT_ACTION_SPECS[action];
  return { type, ...whom, ...fields } as FaultInput;
}

const STATES: Readonly<Record<number, NodeState>> = {
  [ProcessState.up]: 'up',
  [ProcessState.loading]: 'up',
  [ProcessState.paused]: 'paused',
  [ProcessState.killed]: 'dead',
  [ProcessState.starting]: 'dead',
  [ProcessState.removed]: 'dead',
  [ProcessState.powerCut]: 'off',
};

const WHY_NOT: Readonly<Record<Need, WhyNot>> = {
  alive: 'alreadyDown',
  running: 'alreadyDown',
  paused: 'notPaused',
  dead: 'isRunning',
  powered: 'noPower',
  unpowered: 'hasPower',
};

function whyNotIn(needs: Need, { group, states }: FaultContext): WhyNot {
  const isAnyPaused = group.some((node) => states[node] === ProcessState.paused);
  return needs === 'running' && isAnyPaused ? 'alreadyPaused' : WHY_NOT[needs];
}

/**
 * Whether the action would have an effect. A persistent fault cannot be applied twice, and only an
 * active one can be undone.
 */
function hasEffect(type: FaultType, node: NodeIndex, inForce: readonly NodeFault[]): boolean {
  const here = inForce.filter((fault) => fault.node === node);
  if (FAULT_ROWS[type].lasts === 'once') return here.every((fault) => fault.type !== type);
  const undone = FAULT_TYPES.filter(
    (each) => FAULT_ROWS[each].lasts !== undefined && FAULT_ROWS[each].undoneBy === type,
  );
  return undone.length === 0 || here.some((fault) => undone.includes(fault.type));
}

function heal(faults: readonly LinkFault[]): FaultActionPlan {
  if (faults.length === 0) return no('nothingToHeal');
  return yes([{ type: 'link.heal', fault: 'all' }]);
}

function yes(inputs: readonly WorldInput[]): FaultActionPlan {
  return { canAct: true, inputs };
}

function no(whyNot: WhyNot): FaultActionPlan {
  return { canAct: false, whyNot };
}
