/**
 * The type of a row in `faults.table.ts`, which fully describes one fault. Input validation, the
 * command palette, menus, shortcuts, help, the timeline, the control port and randomized tests all
 * read these rows.
 */

/** One field of a fault's input, with its bounds and how randomized tests generate its value. */
export type FaultField =
  /** The target process. */
  | { readonly is: 'node' }
  /** One side of a link fault. */
  | { readonly is: 'group' }
  /** The 0-based instances of the clients on one side of a partition. */
  | { readonly is: 'instances'; readonly isOptional: true }
  /** An integer. Randomized tests pick one of the values in `drawn`. */
  | {
      readonly is: 'whole';
      readonly min: number;
      readonly max: number;
      readonly drawn: readonly number[];
      readonly isOptional?: true;
    }
  /**
   * A choice between options. Randomized tests pick the second option with a probability of
   * `drawn` percent.
   */
  | {
      readonly is: 'choice';
      readonly of: readonly [string, string, ...string[]];
      readonly drawn: number;
      readonly isOptional?: true;
    }
  | { readonly is: 'flag'; readonly drawn: number; readonly isOptional?: true }
  /** Directives as on redis-server's command line: `--appendonly yes`. */
  | { readonly is: 'directives'; readonly isOptional: true }
  /** The name of a step of the application, such as `INCR` or `database.set`. */
  | { readonly is: 'stepName' }
  /** The ID of a link fault, or all link faults. */
  | { readonly is: 'linkFault' };

type ValueOf<F> = F extends { readonly is: 'node' }
  ? number
  : F extends { readonly is: 'group' | 'instances' }
    ? readonly number[]
    : F extends { readonly is: 'whole' }
      ? number
      : F extends { readonly is: 'choice'; readonly of: readonly (infer Word)[] }
        ? Word
        : F extends { readonly is: 'flag' }
          ? boolean
          : F extends { readonly is: 'directives' | 'stepName' }
            ? string
            : number | 'all';

type Optional = { readonly isOptional: true };

/** The field types of an input, derived from its row. */
export type FieldValues<Fields> = {
  readonly [F in keyof Fields as Fields[F] extends Optional ? never : F]: ValueOf<Fields[F]>;
} & {
  readonly [F in keyof Fields as Fields[F] extends Optional ? F : never]?: ValueOf<Fields[F]>;
};

/** The state of a process. `off` means that its machine has no power. */
export type NodeState = 'up' | 'paused' | 'dead' | 'off';

/**
 * The preconditions that a fault can place on its target, and the process states that satisfy each.
 */
export const NEEDS = {
  alive: ['up', 'paused'],
  running: ['up'],
  paused: ['paused'],
  dead: ['dead'],
  powered: ['up', 'paused', 'dead'],
  unpowered: ['off'],
} as const satisfies Readonly<Record<string, readonly NodeState[]>>;
export type Need = keyof typeof NEEDS;

/** The UI text of a fault action. */
export interface FaultActionText {
  /** The label on buttons and in menus, which is a verb. */
  readonly name: string;
  /** A description of the fault's effect on the nodes and their kernels. */
  readonly signal: string;
  /**
   * The label in the context menu of a network link, where the action applies to that link only.
   */
  readonly link?: string;
}

/**
 * The text of a fault's event in the event list, and its label on the timeline. `{{node}}` and the
 * event's fields are interpolated, and a duration in µs is available as `{{amount}}`.
 */
export interface FaultEventText {
  readonly event: string;
  readonly mark: string;
}

/** One UI action that injects the fault. */
export interface FaultActionRow extends FaultActionText {
  /**
   * The shortcut, as `Kbd` shows it. If several actions share a shortcut, it runs the first
   * applicable one. If absent, the action has no shortcut.
   */
  readonly keys?: string;
  readonly icon: string;
  /**
   * Shows a toolbar button below the picture, as a label or an icon. If absent, the action is only
   * in menus.
   */
  readonly toolbar?: 'word' | 'icon';
  /** Fixed values for the input fields that are not taken from the selected nodes. */
  readonly with?: Readonly<Record<string, number | string | boolean>>;
  /**
   * The state that the process must be in for the UI to offer this action. Set only if it is
   * stricter than the engine's own precondition for the fault.
   */
  readonly needs?: Need;
}

/**
 * One syntax for writing the fault. Fields that the syntax does not mention get their values from
 * `with`.
 */
export interface FaultForm {
  /**
   * The fault's syntax as a control-port command, as the help lists it. This syntax and the
   * `lesson` syntax are both accepted everywhere.
   *
   * `port` is the node, `a` and `b` are groups of nodes, `ms` is a duration (stored in µs),
   * `bytes` is a byte count, and `server` names a server. Words in capitals are literal, `[CAPITALS]` is optional, `[CAPITALS
   * port]` is optional with a number, and `--directive value ...` stands for any directives. Use
   * only ASCII, which every terminal can show.
   */
  readonly control?: string;
  /** The description that HELP prints. */
  readonly about?: string;
  /**
   * The fault's syntax as an English phrase. `{node}` is a list of target nodes, and `{a}` and
   * `{b}` are groups. `{ms}` and `{percent}` are the fault's amount, stored in µs or permille.
   * `{message}` is a message type, `{server}` a server, and `{client}` an instance of the clients.
   * `{step}` is a step of the application, such as `INCR on line 2 in client 1`.
   */
  readonly lesson?: string;
  readonly with?: Readonly<Record<string, number | string | boolean>>;
  /** The fields that each optional keyword sets. */
  readonly options?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** The description of one fault. Its text is English; other languages have their own tables. */
export interface FaultRow extends FaultEventText {
  readonly fields: Readonly<Record<string, FaultField>>;
  /** The precondition on the target process. Absent for link faults and rollouts. */
  readonly needs?: Need;
  /** The process's state after the fault. If absent, the state is unchanged. */
  readonly leaves?: NodeState;
  /** Set if the fault affects every process on the target's machine. */
  readonly isOfMachine?: true;
  /** The input type that undoes this fault. Absent if this input itself undoes a fault. */
  readonly undoneBy?: string;
  /**
   * Set if the fault stays active on the machine until it is undone. Repeating the fault either has
   * no effect (`once`) or adds to its amount (`adds`).
   */
  readonly lasts?: 'once' | 'adds';
  readonly trace: string;
  /** How often `npm run sim` draws this fault, relative to the others, and the feature that a run needs for it. */
  readonly random?: {
    readonly weight: number;
    readonly feature?: 'links' | 'machines' | 'instances';
  };
  readonly offers: Readonly<Record<string, FaultActionRow>>;
  readonly forms: readonly FaultForm[];
}
