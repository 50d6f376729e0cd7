import type { ReplayCommand } from '../../protocol/RunSetup.ts';

/** Notes with which command a recorded connection has come to another database. */
export class DatabaseNotes {
  /** Whether any command is for another one than 0. */
  hasOthers = false;
  /** By connection, as the replay knows it without another word; missing = 0. */
  readonly #known = new Map<number, number>();

  /**
   * The command with its database, if that has to be told.
   *
   * @param db null = nothing tells it, so it is where the one before was
   */
  mark(command: ReplayCommand, db: number | null): ReplayCommand {
    const { client, argv } = command;
    const [name = '', index] = argv;
    if (/^(?:select|reset)$/i.test(name)) {
      this.hasOthers ||= Number(index) > 0;
      // SELECT may be refused where it is replayed, so the next one tells its own.
      this.#known.set(client, UNKNOWN);
      return command;
    }
    if (db === null || db === (this.#known.get(client) ?? 0)) return command;
    this.hasOthers ||= db > 0;
    this.#known.set(client, db);
    return { ...command, db };
  }
}

const UNKNOWN = -1;
