/** Reads the page of a paused run in both languages, and judges all that it shows. */
import {
  isRepair,
  repairButtons,
  type RepairButton,
} from '../../src/analysis/runs/headline/repairs.ts';
import type { T } from '../../src/text/i18n/translate.ts';
import type { Diagnosis } from '../../src/model/protocol/Diagnosis.ts';
import type { RunSummary } from '../../src/model/protocol/Summary.ts';
import { describeRemedy } from '../../src/text/sentences/diagnosis/diagnosisWords.ts';
import {
  describeBriefly,
  describeOutcome,
} from '../../src/text/sentences/diagnosis/effectWords.ts';
import { castOf } from '../../src/text/sentences/headline/Cast.ts';
import {
  formatWithPhaseFirst,
  formatSuggestion,
} from '../../src/text/sentences/headline/headlineWords.ts';
import type { CardsModel } from '../../src/page/views/picture/cards/CardsModel.ts';
import { wordingsOf } from '../../src/page/views/picture/cards/Phrase.ts';
import { readCards } from '../../src/page/views/picture/cards/readCards.ts';
import { judgeCards, phrasesOfCard, placedPhrases } from './cards/judgeCards.ts';
import { judgeReplies } from './cards/judgeReplies.ts';
import type { RecordedRun } from './evidence/RecordedRun.ts';
import { judgeHeadline } from './headline/judgeHeadline.ts';
import { wrongOldPrediction, wrongPrediction } from './headline/judgePrediction.ts';
import { evidenceOf } from './headline/judgeStatement.ts';
import { readHeadline, type ShownHeadline } from './headline/readHeadline.ts';
import { outside, type Judgement } from './Judgement.ts';
import { judgeKeyBrowser } from './tabs/judgeKeyBrowser.ts';
import { judgeRaces } from './tabs/judgeRaces.ts';
import { judgeSlotsTab } from './tabs/judgeSlotsTab.ts';
import { judgeSentinels } from './tabs/judgeSentinels.ts';
import { readMarks } from './marks/judgeMarks.ts';
import { judgeStoredPiles } from './marks/judgeStoredPiles.ts';
import { openPage } from './openPage.ts';
import { PhraseBook } from './PhraseBook.ts';
import { judgeTimeline } from './timeline/judgeTimeline.ts';
import { readShownTimeline, textsOfTimeline } from './timeline/readShownTimeline.ts';
import { judgeLoad } from './judgeLoad.ts';
import { countEarlierLosses } from '../../src/analysis/runs/countEarlierLosses.ts';
import { isUserFault } from '../../src/model/protocol/isUserFault.ts';
import { Workspace } from '../../src/page/store/session/session.ts';

/** One text of the page, in English and in Chinese. */
export type Sentence = readonly [part: string, english: string, chinese: string];

export interface Screen {
  readonly judges: Readonly<
    Record<'headline' | 'cards' | 'timeline' | 'tabs', () => readonly Judgement[]>
  >;
  readonly sentences: readonly Sentence[];
}

export interface Viewing {
  /** A node of the shard that the page follows. */
  readonly followed: number;
  /** Whether the visitor has added the timeline's rows of the nodes' roles. */
  readonly hasRoles: boolean;
  readonly selected?: number | null;
  /** The last diagnosis that has finished, at this moment or an earlier one. */
  readonly diagnosis: Diagnosis | null;
}

/** Labels with fewer words than this are not sentences. */
const SENTENCE_WORDS_MIN = 4;

export function readScreen(
  run: RecordedRun,
  { followed, hasRoles, selected = null, diagnosis }: Viewing,
): Screen {
  const { session } = new Workspace();
  const page = openPage(session, run, followed);
  const { summary } = page;
  const cards = readCards(page);
  const shown = readHeadline(run, summary);
  const buttons = repairButtons(shown.headline, shown, diagnosis);
  const read = (book: PhraseBook) => {
    const others = { cards: textsOfCards(cards, book.t), ...textsOfBar(shown, buttons, book.t) };
    // The timeline is read last, because the book remembers the last key that produced each text.
    const timeline = readShownTimeline(session, summary, book.t, hasRoles, selected);
    return {
      book,
      timeline,
      texts: { ...others, timeline: timeline ? textsOfTimeline(timeline) : [] },
    };
  };
  const english = read(new PhraseBook('en'));
  const chinese = read(new PhraseBook('zh-CN'));
  const judges: Screen['judges'] = {
    headline: () => [
      ...judgeHeadline(shown, english.texts.headline[0] ?? '', evidenceOf(run, summary)),
      ...buttons.flatMap((button) => judgeButton(button, run, diagnosis, english.book.t)),
      ...[english, chinese].map(({ book, texts }) => {
        const claim =
          Object.values(texts)
            .flat()
            .find((text) => book.flawIn(text) !== null) ?? '';
        return { kind: 'wholeTexts', claim, why: book.flawIn(claim) };
      }),
    ],
    cards: () => [
      ...judgeLoad(summary.load, run),
      ...judgeCards(cards, run),
      ...judgeStoredPiles(readMarks(run), run),
      ...judgeReplies(run),
      ...judgeTotals(cards, summary, run),
      judgeEarlierLosses(run),
    ],
    timeline: () =>
      english.timeline ? judgeTimeline(english.timeline, summary, run, english.book) : [],
    tabs: () => [
      ...judgeSentinels(summary, run),
      ...judgeRaces(summary, run),
      ...judgeSlotsTab(summary, run),
      ...judgeKeyBrowser(run),
    ],
  };
  return { judges, sentences: pairSentences(english, chinese) };
}

interface PageTexts {
  readonly book: PhraseBook;
  readonly texts: Readonly<
    Record<'headline' | 'button' | 'prediction' | 'timeline', readonly string[]>
  >;
}

function pairSentences(english: PageTexts, chinese: PageTexts): readonly Sentence[] {
  // Each language sorts the labels of a bar by their width, so the timeline's texts are paired by key.
  const [ownKeys = [], otherKeys = []] = [english, chinese].map(({ book, texts }) =>
    texts.timeline.map((text) => book.phraseOf(text).key),
  );
  const placeInChinese = (at: number): number =>
    placesOf(otherKeys, ownKeys[at])[placesOf(ownKeys, ownKeys[at]).indexOf(at)] ?? at;
  return (['headline', 'button', 'prediction', 'timeline'] as const).flatMap((part) =>
    english.texts[part].flatMap((text, at): Sentence[] =>
      text.split(' ').length >= (part === 'timeline' ? SENTENCE_WORDS_MIN : 2)
        ? [[part, text, chinese.texts[part][part === 'timeline' ? placeInChinese(at) : at] ?? '']]
        : [],
    ),
  );
}

function placesOf(keys: readonly string[], wanted: string | undefined): readonly number[] {
  return keys.flatMap((key, at) => (key === wanted ? at : []));
}

function textsOfCards(model: CardsModel, t: T): readonly string[] {
  const phrases = [
    ...model.cards.flatMap(phrasesOfCard),
    ...model.cards.flatMap(({ cuts }) => cuts.map(({ says }) => says)),
    ...model.piles.flatMap(({ caption }) => caption),
    ...model.meters.map(({ says }) => says),
    ...placedPhrases(model).map(([one]) => one),
  ];
  return phrases.map((phrase) => wordingsOf(t, phrase).join(' | ') || phrase.key);
}

function textsOfBar({ headline, summary }: ShownHeadline, buttons: readonly RepairButton[], t: T) {
  const cast = castOf(summary);
  const labelOf = ({ does }: RepairButton): string =>
    'remedy' in does
      ? describeRemedy(does.remedy, cast.nameOf, t)
      : formatSuggestion({ action: does.action, node: does.nodes[0] ?? -1 }, 0, cast, t);
  const offers = headline.offers.filter(({ action }) => !isRepair(action));
  return {
    headline: [formatWithPhaseFirst(headline, cast, t)],
    button: [
      ...offers.map((offer) => formatSuggestion(offer, summary.ledger.lost, cast, t)),
      ...buttons.map(labelOf),
    ],
    prediction: buttons.flatMap((button) => {
      const { prediction } = button;
      return prediction === null
        ? []
        : [describeBriefly(prediction, t), describeOutcome(prediction, t)];
    }),
  };
}

function judgeButton(
  { prediction }: RepairButton,
  run: RecordedRun,
  diagnosis: Diagnosis | null,
  t: T,
): readonly Judgement[] {
  if (prediction === null) return [];
  const claim = `${JSON.stringify(prediction.remedy)} "${describeOutcome(prediction, t)}"`;
  return diagnosis?.atUs === run.nowUs
    ? [{ kind: 'prediction', claim, why: wrongPrediction(prediction, run) }]
    : [{ kind: 'prediction.old', claim, why: wrongOldPrediction(prediction, run) }];
}

/** The writes that the timeline calls lost earlier must have been acknowledged before the latest fault. */
function judgeEarlierLosses(run: RecordedRun): Judgement {
  const count = countEarlierLosses(readMarks(run));
  const faultUs = run.events.findLast(isUserFault)?.atUs ?? -1;
  const earlier = count === 0 ? [] : run.acknowledged.filter(({ atUs }) => atUs <= faultUs);
  return {
    kind: 'cards.lostEarlier',
    claim: `${count} lost earlier`,
    why: outside(
      count,
      { ...run.writes.count('lost', earlier), least: 0 },
      'the number of such writes',
    ),
  };
}

/**
 * The cards' counts must add up to those in the headline's status line. A removed node has no card, and
 * the timeline counts the losses of a card that has lost nothing since the latest fault.
 */
function judgeTotals(
  { cards }: CardsModel,
  { ledger }: RunSummary,
  run: RecordedRun,
): readonly Judgement[] {
  const hidden = run.acknowledged.filter(({ node }) => node >= 0 && !run.now.all.includes(node));
  const folded = readMarks(run).piles.filter(
    ({ node, recent }) => recent?.count === 0 && run.now.all.includes(node),
  );
  return (['lost', 'atRisk'] as const).map((status) => {
    const own = cards.flatMap(phrasesOfCard).filter(({ key }) => key === `cards.${status}`);
    const onTimeline = folded.flatMap(({ kind, count }) => (kind === status ? count : []));
    const counts = [...own.map(({ params }) => Number(params['count'])), ...onTimeline];
    const sum = counts.reduce((all, count) => all + count, 0);
    return {
      kind: 'cards.totals',
      claim: `${sum} ${status}`,
      why: outside(
        ledger[status] - sum,
        run.writes.count(status, hidden),
        `the headline counts ${ledger[status]}, and the removed nodes’ share`,
      ),
    };
  });
}
