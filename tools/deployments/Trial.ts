/** Random files, and the command of the real tool that renders them. */
export interface Trial {
  /** The text of each file, by its relative path. */
  readonly files: Readonly<Record<string, string>>;
  /** The files that a user would give to `slotscope check`, in order. */
  readonly inputs: readonly string[];
  readonly command: readonly string[];
  /** The command that repeats this trial. */
  readonly repeat: string;
}
