import { shorten } from '../../../base/shorten.ts';
import { formatInteger } from '../../../charts/formatQuantity.ts';
import type { ApplicationSummary } from '../../../protocol/Application.ts';
import { say, sayCount, type Phrase } from './Phrase.ts';

const OUTCOME_LINES = 3;

/** The lines of the application's card: its state, its outcomes, its errors and its violations. */
export function describeApplication(
  application: ApplicationSummary,
  isPaused: boolean,
): readonly Phrase[] {
  const { phase, failed, violationCount, verdict } = application;
  const state = isPaused && phase !== 'stopped' ? 'paused' : phase;
  const isChecked = verdict === 'broken' || verdict === 'unbroken';
  return [
    say(`cards.application_${state}`, 'strong'),
    ...describeOutcomes(application),
    sayCount('cards.errors', failed > 0 ? 'warning' : 'quiet', failed),
    ...(isChecked
      ? [sayCount('cards.violations', violationCount > 0 ? 'lost' : 'quiet', violationCount)]
      : []),
  ];
}

function describeOutcomes({ outcomes, succeeded }: ApplicationSummary): readonly Phrase[] {
  const room = outcomes.length > OUTCOME_LINES ? OUTCOME_LINES - 1 : OUTCOME_LINES;
  const named = outcomes.filter(({ text }) => text !== '').slice(0, room);
  if (named.length === 0) return [sayCount('cards.succeeded', 'plain', succeeded)];
  const others = named.reduce((left, { count }) => left - count, succeeded);
  const phrases = named.map(({ text, count }) => {
    const lengths = { long: shorten(text, 24), medium: shorten(text, 12), short: shorten(text, 5) };
    return say('cards.outcome', 'plain', { many: formatInteger(count), ...lengths });
  });
  return others > 0 ? [...phrases, sayCount('cards.otherOutcomes', 'plain', others)] : phrases;
}
