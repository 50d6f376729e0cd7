/**
 * The data format of a lesson: a deployment, and steps that each wait for an event in the
 * simulation. A lesson is plain data, so user-written lessons can do everything that the
 * built-in ones can. See docs/reference/lesson-files.md.
 */
import type { CountedSetup, SentinelCounts } from '../../protocol/CountedSetup.ts';
import type { Claim } from '../../protocol/claims/Claim.ts';
import type { LocalizedText } from '../../protocol/LocalizedText.ts';
import type { MomentKey } from '../../protocol/moments/Moment.ts';
import type { PackedRun } from '../runs/packedRun.ts';
import type { SupervisionSettingName } from '../settings/supervisionValues.ts';
import type { Challenge } from './Challenge.ts';
import type { MessageStopName } from './messageStops.ts';
import type { ServerSize } from '../../protocol/ServerSize.ts';
import type { TrafficSetup } from '../../protocol/Traffic.ts';

/**
 * The lesson's deployment, as overrides of the default cluster setup. Each setting of the
 * supervisor is a field too, such as `supervisor: 'kubernetes'`.
 */
export interface LessonWorld extends Readonly<Partial<Record<SupervisionSettingName, string>>> {
  /**
   * A name accepted by `modeNamed`, such as `plain` (standalone) or `watched` (Sentinel). Defaults
   * to a cluster.
   */
  readonly kind?: string;
  /** A name accepted by `nearestServer`, such as `valkey-9.1`. Defaults to Redis 7.0. */
  readonly server?: string;
  readonly serverSize?: ServerSize;
  readonly masters?: number;
  /** Replicas per master. */
  readonly replicas?: number;
  /** Additional nodes without slots. */
  readonly emptyNodes?: number;
  /**
   * Whether the nodes start without knowing each other, so that the cluster has yet to be created.
   */
  readonly unjoined?: boolean;
  /**
   * Whether to start from a cluster that has already run for an hour. Otherwise all nodes boot at
   * once, which is slow with hundreds of nodes.
   */
  readonly settled?: boolean;
  /**
   * Number of racks or data centres, 1 ms apart. Masters are placed round-robin, and each replica
   * goes in the next site.
   */
  readonly sites?: number;
  readonly sentinels?: Partial<SentinelCounts>;
  readonly config?: CountedSetup['config'];
  readonly workload?: Partial<Omit<CountedSetup['workload'], 'traffic' | 'application'>> & {
    readonly traffic?: Partial<TrafficSetup>;
  };
  readonly network?: Partial<CountedSetup['network']>;
  readonly application?: LessonApplication;
}

/** A program that runs in place of the simulated clients. It has either an example or a source. */
export interface LessonApplication {
  /** The ID of an example's version, such as `sale-decr`. */
  readonly example?: string;
  /** The program's text, or its lines. */
  readonly source?: string | readonly string[];
  readonly ratePerSecond?: number;
}

/** A prediction question that the learner answers before seeing the outcome. */
export interface Prediction {
  readonly question: LocalizedText;
  readonly options: readonly PredictionOption[];
}

export interface PredictionOption {
  readonly text: LocalizedText;
  /**
   * The condition under which this answer is correct, which the run decides. It is a constant if
   * the author marked the answer.
   */
  readonly isTrue: Claim | boolean;
  /**
   * The explanation for a learner who chose this answer, shown only if the answer is wrong. It says
   * why the belief behind the answer fails.
   */
  readonly feedback?: LocalizedText;
}

/** An action offered to the learner. The simulation is paused until the action is taken. */
export interface LessonAction {
  readonly text: LocalizedText;
  /** Faults or commands without a time, such as `kill A` or `A> GET user:1`. */
  readonly commands?: readonly string[];
  /**
   * Setup changes. If present, the action restarts the run with these changes and replays it to the
   * same time.
   */
  readonly world?: LessonWorld;
  /**
   * Faults that occur automatically after the action, each prefixed with its time in seconds: `9.5
   * resume A`.
   */
  readonly script?: readonly string[];
  /**
   * Marks the action that achieves the lesson's goal. The "Show me" button performs this action.
   */
  readonly solves?: true;
}

/** A moment of the run, or a time that is measured from one. */
export interface StepMoment extends MomentKey {
  /** The step stops this long after the moment, or before it if the number is negative. */
  readonly offsetUs?: number;
}

/** A node's name, or the names of the two nodes of a link. */
export type Highlight = string | readonly [string, string];

/** The setup and the timed inputs of one branch, packed as in a run's link. See `recordedBranches.ts`. */
export type PackedBranch = Pick<PackedRun, 'v' | 's' | 'i' | 't' | 'g'>;

export interface Step {
  /** The moment at which the step stops. Such a step has no `waits`. */
  readonly moment?: StepMoment;
  /** The index of the step's branch in the lesson's `branches`. The default is 0. */
  readonly branch?: number;
  /** The nodes and links that the picture emphasizes in this step. */
  readonly highlights?: readonly Highlight[];
  /**
   * The condition to wait for before the step's text is shown. If absent, the text is shown
   * immediately.
   */
  readonly waits?: Claim;
  /** Timeout for `waits`, in virtual seconds. When it expires, `orElse` is shown instead. */
  readonly waitsS?: number;
  /**
   * If set, the simulation is sped up so that the event that this step waits for is reached within
   * 8 s of real time. This is for events that the learner has already seen.
   */
  readonly quickly?: true;
  /** Released lesson files have this field. It has no effect, because a lesson pauses at every step. */
  readonly pauses?: true;
  /**
   * If set, the step pauses while the first message of this kind since the previous step is on its way.
   * Such a step has no prediction and no actions.
   */
  readonly stopsAt?: MessageStopName;
  /**
   * If set, the step shares the previous step's number, so that inserting it does not change the
   * URLs of later steps.
   */
  readonly joins?: true;
  /** The step's text. Placeholders such as `{outage}` are filled with metrics from the run. */
  readonly text: LocalizedText;
  readonly orElse?: LocalizedText;
  readonly prediction?: Prediction;
  /** If set, this step reveals the answer to the preceding prediction question. */
  readonly reveals?: true;
  readonly actions?: readonly LessonAction[];
  /**
   * Describes a task that the learner solves by typing a command. The task is complete when the
   * condition that the lesson's next step waits for (`waits`) holds.
   */
  readonly task?: LocalizedText;
  /**
   * If present, the step first rewinds the simulation to the start of the lesson (`opensAtS`), and
   * then runs it again with these lines as the fault script.
   */
  readonly again?: readonly string[];
  /**
   * A different deployment to use when this step reruns the simulation. It applies only together
   * with `again`.
   */
  readonly world?: LessonWorld;
  /**
   * Settings such as `server valkey-9.1`. The step gets a button that shows its run side by side
   * with the same run under these settings.
   */
  readonly compare?: string;
  /**
   * The nodes and the parts of the picture to show, from this step on (see `stepParts.ts`). A lesson
   * without this field shows everything.
   */
  readonly shows?: readonly string[];
  /**
   * The panel to show beside the nodes. `timeout` is a slider that shows the trade-offs of each
   * node timeout, and `program` is the text of the application.
   */
  readonly look?:
    | 'console'
    | 'slots'
    | 'clients'
    | 'replication'
    | 'sentinels'
    | 'messages'
    | 'disk'
    | 'program'
    | 'timeout';
  /** The top-level functions and constants that `program` shows. The default is the whole text. */
  readonly excerpt?: readonly string[];
}

export interface Lesson {
  /** The lesson's URL fragment: lower-case letters and hyphens. */
  readonly name: string;
  readonly title: LocalizedText;
  /** It is empty if the lesson has `branches`. */
  readonly world: LessonWorld;
  /** The recorded runs of a lesson that was made from a run. They replace `world` and `script`. */
  readonly branches?: readonly PackedBranch[];
  /**
   * Faults that occur automatically, each prefixed with its time in seconds, such as `15.5 restart
   * A`.
   */
  readonly script?: readonly string[];
  /** The virtual time in seconds at which the lesson opens, paused. */
  readonly opensAtS: number;
  readonly steps: readonly Step[];
  /** The lesson's one-sentence takeaway. */
  readonly knows?: LocalizedText;
  /**
   * The lesson's goal: a condition that holds at the end if the learner chose the actions marked
   * `solves`. A challenge lists its own goals instead, and a lesson with `branches` needs none.
   */
  readonly goal?: Claim;
  /**
   * The outcome if the learner takes no action: a condition that must become true within 30
   * simulated seconds.
   */
  readonly idle?: Claim;
  /** Makes the lesson a challenge. It then has one step, whose text states the task. */
  readonly challenge?: Challenge;
  /** Marks a lesson that was migrated from a format before 4. See `engine11Rules.ts`. */
  readonly engine11Rules?: true;
}

export interface Course {
  readonly name: string;
  readonly title: LocalizedText;
  readonly lessons: readonly Lesson[];
}
