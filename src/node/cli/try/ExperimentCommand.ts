/** What `slotscope try` and `slotscope merge` share: reading input, refusing it, and the answer. */
import { createReadStream, writeFileSync } from 'node:fs';
import { conclusionOf, type Experiment } from '../../../analysis/runs/experiments/Experiment.ts';
import { experimentRows } from '../../../analysis/runs/experiments/runRows.ts';
import { csvOf, type CsvCell } from '../../../model/base/csv.ts';
import { bidiIsolate, escapeHidden } from '../../../model/base/bidiIsolate.ts';
import type { Result } from '../../../model/base/Result.ts';
import { readJsonFile } from '../../../model/formats/jsonFile.ts';
import { findUnsharedVariables } from '../../../model/formats/program/findUnsharedVariables.ts';

import type { Question } from '../../../model/formats/questions/Question.ts';
import { readQuestionFile, withSource } from '../../../model/formats/questions/questionFile.ts';
import { readQuestionLink } from '../../../model/formats/questions/questionLink.ts';
import { APPLICATION_LIMITS } from '../../../model/protocol/Application.ts';
import { RUN_FILE_CHARS_MAX } from '../../../model/protocol/limits.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import { plotAsSvg } from '../../../text/plot/plotAsSvg.ts';
import { describeUnsharedVariable } from '../../../text/sentences/application/applicationWords.ts';
import { hidePasswords, type Options } from '../arguments.mjs';
import {
  answerJson,
  answerText,
  englishWords,
  invalidText,
  stoppingText,
  type Origin,
} from './answerText.ts';

export const OUTPUT_SPECS = {
  json: { kind: 'flag' },
  csv: { kind: 'flag' },
  each: { kind: 'flag' },
  svg: { kind: 'text' },
} as const;

export const OUTPUT_HELP = `  --json         print the results as JSON
  --csv          print one CSV row for each run
  --svg FILE     also save the plot of a question with factors
  --each         require every choice to meet the requirements (default: at least one)`;

const EXIT_CODES = { met: 0, notMet: 1, invalid: 2 } as const;

export function nameOfFile(path: string): string {
  return path === '-' ? 'standard input' : path;
}

function printable(cell: CsvCell): CsvCell {
  return typeof cell === 'string' ? escapeHidden(cell) : cell;
}

export class ExperimentCommand {
  private readonly name: string;
  private readonly options: Options;

  constructor(name: string, options: Options) {
    this.name = name;
    this.options = options;
    if (options['json'] && options['csv']) this.refuse('--json and --csv cannot be used together');
    if ('svg' in options && 'shard' in options)
      this.refuse('--svg needs all the runs, so pass it to slotscope merge');
  }

  refuse(text: string): never {
    this.printError(text);
    process.exit(EXIT_CODES.invalid);
  }

  taken<T>(result: Result<T, RequestError>): T {
    return result.ok ? result.value : this.refuse(result.error.text);
  }

  /** Reads a file, or standard input if the path is `-`. */
  async readFile(path: string): Promise<string> {
    const name = nameOfFile(path);
    const chunks: Buffer[] = [];
    let size = 0;
    try {
      for await (const chunk of path === '-' ? process.stdin : createReadStream(path)) {
        chunks.push(chunk as Buffer);
        size += (chunk as Buffer).length;
        if (size > RUN_FILE_CHARS_MAX)
          this.refuse(`${name} is larger than ${RUN_FILE_CHARS_MAX / 2 ** 20} MB`);
      }
      return await readJsonFile(new Blob([Buffer.concat(chunks)]));
    } catch (thrown) {
      return this.refuse(`${name} cannot be read: ${(thrown as Error).message}`);
    }
  }

  /**
   * Reads an experiment definition from a file or a link. A link is never fetched, because the
   * whole definition is in its URL fragment.
   */
  async readQuestion(source: string): Promise<Question> {
    const [, link] = /(?:^|#)(ask\.[\w-]{40,}.*)$/.exec(source) ?? [];
    const question = this.taken(
      link === undefined ? readQuestionFile(await this.readFile(source)) : readQuestionLink(link),
    );
    const { application } = this.options;
    if (typeof application !== 'string') return question;
    return this.taken(withSource(question, await this.readProgram(application)));
  }

  async readProgram(path: string): Promise<string> {
    const source = (await this.readFile(path)).replaceAll(/\r\n?/g, '\n');
    // Decoding leaves a lone surrogate for each byte of an unknown encoding.
    if (/[\uDC80-\uDCFF]/u.test(source))
      this.refuse(`${nameOfFile(path)} is not UTF-8. Save the file as UTF-8.`);
    const { sourceChars } = APPLICATION_LIMITS;
    if (source.length > sourceChars)
      this.refuse(`${nameOfFile(path)} is longer than ${sourceChars} characters`);
    return source;
  }

  /** Prints and returns a warning for each variable that the program's functions do not share. */
  warnAboutVariables(source: string): readonly string[] {
    const warnings = findUnsharedVariables(source).map((one) =>
      describeUnsharedVariable(englishWords(), one),
    );
    for (const warning of warnings) this.printError(`warning: ${warning}`);
    return warnings;
  }

  /** Prints the answer of a finished experiment, and sets the exit code. */
  printAnswer(experiment: Experiment, origin: Origin = {}): void {
    const { plannedSeeds } = origin;
    const { each, csv, json } = this.options;
    const conclusion = conclusionOf(experiment, each === true);
    if (plannedSeeds !== undefined && !json)
      (csv ? console.error : console.log)(stoppingText(experiment, plannedSeeds));
    if (csv)
      process.stdout.write(csvOf(experimentRows(experiment).map((row) => row.map(printable))));
    else if (json) console.log(escapeHidden(answerJson(experiment, conclusion === 'met', origin)));
    else console.log(answerText(experiment));
    if (conclusion === 'invalid') this.printError(invalidText(experiment));
    process.exitCode = EXIT_CODES[conclusion];
    this.savePlot(experiment);
  }

  /** Refuses `--svg` for a question that has no plot. */
  checkPlot(question: Question): void {
    if ('svg' in this.options && question.cases.length === 0)
      this.refuse('--svg needs a question with at least one case');
  }

  /** A failure does not end the process, which would cut off the answer on its way to a pipe. */
  private savePlot(experiment: Experiment): void {
    const { svg: path } = this.options;
    if (typeof path !== 'string') return;
    const { svg } = plotAsSvg(englishWords(), experiment);
    try {
      writeFileSync(path, svg);
    } catch (thrown) {
      this.printError(`${path} cannot be written: ${(thrown as Error).message}`);
      process.exitCode = EXIT_CODES.invalid;
    }
  }

  private printError(text: string): void {
    console.error(`slotscope ${this.name}: ${bidiIsolate(hidePasswords(text))}`);
  }
}
