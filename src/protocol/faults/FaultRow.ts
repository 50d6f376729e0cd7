/**
 * One row of `faults.table.ts`: all facts about a fault. Everybody who deals with faults reads the rows: the
 * checks of inputs, the palette, menus, keys, help, the timeline, the control port and random runs.
 */

/** One field of the input that gives the fault, with its bounds and how a random run draws it. */
export type Field =
  /** The process that it concerns. */
  | { readonly is: 'node' }
  /** One side of a link fault. */
  | { readonly is: 'group' }
  /** `drawn`: one of these. */
  | {
      readonly is: 'whole';
      readonly min: number;
      readonly max: number;
      readonly drawn: readonly number[];
      readonly isOptional?: true;
    }
  /** `drawn`: percent of the second word; `isRare`: only in storms that lose files. */
  | {
      readonly is: 'choice';
      readonly of: readonly [string, string];
      readonly drawn: number;
      readonly isRare?: true;
      readonly isOptional?: true;
    }
  | { readonly is: 'flag'; readonly drawn: number }
  /** Directives as on redis-server's command line: `--appendonly yes`. */
  | { readonly is: 'directives'; readonly isOptional: true }
  /** Number of a link fault, or all of them. */
  | { readonly is: 'linkFault' };

type ValueOf<F> = F extends { readonly is: 'node' }
  ? number
  : F extends { readonly is: 'group' }
    ? readonly number[]
    : F extends { readonly is: 'whole' }
      ? number
      : F extends { readonly is: 'choice'; readonly of: readonly (infer Word)[] }
        ? Word
        : F extends { readonly is: 'flag' }
          ? boolean
          : F extends { readonly is: 'directives' }
            ? string
            : number | 'all';

type Optional = { readonly isOptional: true };

/** Fields of an input as its row describes them. */
export type FieldValues<Fields> = {
  readonly [F in keyof Fields as Fields[F] extends Optional ? never : F]: ValueOf<Fields[F]>;
} & {
  readonly [F in keyof Fields as Fields[F] extends Optional ? F : never]?: ValueOf<Fields[F]>;
};

/** How a process is; `off`: its machine has no power. */
export type NodeState = 'up' | 'paused' | 'dead' | 'off';

/** Conditions for a fault to concern a process, and the states in which each holds. */
export const NEEDS = {
  alive: ['up', 'paused'],
  running: ['up'],
  paused: ['paused'],
  dead: ['dead'],
  powered: ['up', 'paused', 'dead'],
  unpowered: ['off'],
} as const satisfies Readonly<Record<string, readonly NodeState[]>>;
export type Need = keyof typeof NEEDS;

/** An offer of the page in words. */
export interface OfferWords {
  /** On buttons and in menus: a verb. */
  readonly name: string;
  /** The effect as the nodes and their kernels feel it. */
  readonly signal: string;
  /** On the menu of a link: what it does to that link alone. */
  readonly link?: string;
}

/**
 * The sentence of its event in the list, and its mark on the timeline. `{{node}}` and the event's facts are filled in,
 * a number of µs as `{{amount}}`.
 */
export interface EventWords {
  readonly event: string;
  readonly mark: string;
}

/** One way in which the page offers the fault. */
export interface Offer extends OfferWords {
  /** The keys as `Kbd` shows them. A key that several offers share runs the first that can act. */
  readonly keys: string;
  readonly icon: string;
  /** Its button under the Stage, with its name or as an icon; absent = in menus only. */
  readonly toolbar?: 'word' | 'icon';
  /** Fields that are not the selection. */
  readonly with?: Readonly<Record<string, number | string | boolean>>;
  /** The narrower condition under which the page offers it, if the engine takes it in more states. */
  readonly needs?: Need;
}

/** One way in which people write the fault; what they do not say of its fields stands in `with`. */
export interface FaultForm {
  /**
   * As the control port's help lists it; both forms are accepted everywhere. `port` is the node, `a` and `b` are groups, `ms` is the number (its field holds µs), capitals
   * are said as they are, `[CAPITALS]` may be said, `[CAPITALS port]` with a number. `bytes` is the number as it is,
   * `--directive value ...` any directives. ASCII alone: not every terminal shows more.
   */
  readonly control?: string;
  /** The words of HELP about it. */
  readonly about?: string;
  /**
   * As a sentence. `{node}` are nodes, to each of which it happens, `{a}` and `{b}` groups; `{ms}` and `{percent}` are the
   * number, whose field holds µs or permille.
   */
  readonly lesson?: string;
  readonly with?: Readonly<Record<string, number | string | boolean>>;
  /** Fields that each word in brackets changes. */
  readonly options?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Its words are English; other languages have tables of their own. */
export interface FaultRow extends EventWords {
  readonly fields: Readonly<Record<string, Field>>;
  /** Absent: it concerns links, not a process. */
  readonly needs?: Need;
  /** How it leaves the process; absent = as it was. */
  readonly leaves?: NodeState;
  /** Every process on the machine of that one is concerned as much. */
  readonly isOfMachine?: true;
  /** Type of the input that undoes it; absent = it is itself an undoing. */
  readonly undoneBy?: string;
  /**
   * It stays in force on the process's machine until it is undone: given again it has no effect (`once`), or
   * its number is added to the former one (`adds`).
   */
  readonly lasts?: 'once' | 'adds';
  readonly trace: string;
  /** Faces of the die that random runs throw, or its weight among the faults that are drawn when asked for. */
  readonly storm?: { readonly faces: readonly number[] } | { readonly weight: number };
  readonly offers: Readonly<Record<string, Offer>>;
  readonly forms: readonly FaultForm[];
}
