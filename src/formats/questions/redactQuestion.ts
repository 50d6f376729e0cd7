/** What a question may show of itself. Only its own file and link keep the passwords, because the runs need them. */
import { quoteArgument } from '../../base/splitWords.ts';
import { isSecretDirective, passwordsIn, redact } from '../redact.ts';
import type { Case, Question } from './Question.ts';

/** Questions are immutable, and the page asks for each chart while the runs come in. */
const cache = new WeakMap<Question, readonly string[]>();

/** Every password in the deployment, the settings and the faults. */
export function passwordsOf(question: Question): readonly string[] {
  const { setup, given, choices, cases } = question;
  const passwords =
    cache.get(question) ??
    passwordsIn([
      ...[setup, ...setup.processes].flatMap(({ config = {} }) => secretLines(config)),
      given,
      ...choices,
      ...cases.flatMap(({ faults }) => faults),
    ]);
  cache.set(question, passwords);
  return passwords;
}

function secretLines(config: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(config)
    .filter(([name]) => isSecretDirective(name))
    .map(([name, value]) => `${name} ${name.startsWith('user ') ? value : quoteArgument(value)}`);
}

export function redactCase(one: Case, question: Question): Case {
  const passwords = passwordsOf(question);
  const faults = one.faults.map((line) => redact(redact(line), passwords));
  return { ...one, name: redact(one.name, passwords), faults };
}

/** A copy for display and export. */
export function redactQuestion(question: Question): Question {
  return {
    ...question,
    given: redact(question.given),
    choices: question.choices.map((choice) => redact(choice)),
    cases: question.cases.map((one) => redactCase(one, question)),
  };
}
