/** Decides what a card shows at its size: which lines, which badges, and in which wording. */
import { TAG_HEIGHT, type PlacedCard } from '../../../charts/cards/CardsLayout.ts';
import type { StringKey } from '../../../../text/i18n/translate.ts';
import { BADGE_RANK_MAX, Rank, type Card, type CardLine } from './CardsModel.ts';
import { fitCuts, widthOfCuts, type FittedCut } from './fitCuts.ts';
import { chooseLines, fitLines } from './fitLines.ts';
import {
  fitWordings,
  longestOf,
  wordingsOf,
  type Phrase,
  type PhraseTone,
  type Ranked,
} from './Phrase.ts';
import type { Fit } from './useFit.ts';

/** These lengths are in em, and match NodeCard.module.css. */
export const NAME_SCALES = { large: 1.5, small: 1.25, thin: 1 } as const;
/** A longer name is shortened before a mark is left out. */
export const NAME_WIDTH_MAX = 9;
const ITEM_GAP = 0.45;
const GLYPH_WIDTH = 1.45;
const BADGE_PADDING = 1.3;
const PILL_TEXT_MAX = 14;
const ICON_WIDTH = 1.6;
/** The room for a role and a crown beside a large name. */
const ROLE_WIDTH = 7;
const ROLE_HEIGHT_MIN = 2.1;
const LARGE_NAME_WIDTH_MIN = 14;
/** More badges than this cannot be read at a glance. */
const BADGES_MAX = 2;

/** These badges say what a replica is doing, and come before its role. */
const ACTIVITIES: readonly StringKey[] = ['cards.candidate', 'cards.chosen'];
const USUAL_ROLES: readonly StringKey[] = ['cards.role_master', 'cards.role_replicaOf'];
/** The picture's lines and marks show these, so only a lesson step also writes them. */
const DRAWN: readonly StringKey[] = [
  'cards.votedFor',
  'cards.electionIn',
  'cards.names',
  'cards.clusterDown',
  'cards.link_down',
];
/** The opinions for which the picture has no mark. */
const UNMARKED: readonly StringKey[] = [
  'cards.knows',
  'cards.tilt',
  'cards.selects',
  'cards.promotes',
  'cards.repoints',
  'cards.monitorsUnknown',
  'cards.unknownDown',
];

export interface Badge {
  readonly text: string;
  /** The longest wording, for the tooltip. */
  readonly whole: string;
  readonly tone: PhraseTone;
  /** Whether the badge stands for the replica's line about its lag. */
  readonly isLag: boolean;
}

export interface FittedCard {
  readonly name: string;
  readonly nameScale: number;
  /** The state of the node's process, or its part in an election. */
  readonly status: string;
  readonly role: string;
  readonly lines: readonly CardLine[];
  readonly cuts: readonly FittedCut[];
  readonly badges: readonly Badge[];
  /** On a thin card, a square stands for a pile that has no caption. */
  readonly icon: 'lost' | 'atRisk' | null;
}

export interface CardContext {
  /** The node's machine or network, if no column shows it. */
  readonly machine: Phrase | null;
  readonly isStaged: boolean;
  /** Whether a meter takes one row of the card's badges. */
  readonly hasMeter: boolean;
}

type Place = Pick<PlacedCard, 'width' | 'height' | 'lines' | 'tags' | 'lane'>;

/** The padding at each side of a card's content. A narrow card needs the room for its text. */
export function paddingOf(width: number): number {
  return width < 9.5 ? 0.5 : width < 13 ? 0.75 : 1.1;
}

export function fitCard(card: Card, place: Place, context: CardContext, fit: Fit): FittedCard {
  const { measure } = fit;
  const isSentinel = place.lane < 0;
  const inner = place.width - (isSentinel ? 0.6 : 2 * paddingOf(place.width));
  const isWritten = ({ kind, phrase }: CardLine): boolean =>
    kind !== 'opinion' || context.isStaged || UNMARKED.includes(phrase.key);
  const written = card.lines.filter(isWritten);
  const chosen = chooseLines(written, place.lines);
  const headerWidth = inner - (isSentinel || card.look === 'replica' ? 0 : GLYPH_WIDTH + ITEM_GAP);
  const nameScale = nameScaleOf(card, place, fit);
  const name = shortenName(card.name, (text) => measure(text, true) * nameScale <= headerWidth);
  const room = headerWidth - measure(name, true) * nameScale;
  const status = isSentinel
    ? undefined
    : card.badges.find(({ tone, key }) => tone === 'fact' || ACTIVITIES.includes(key));
  const left = written.filter((line) => !chosen.includes(line));
  const wanted = listBadges(card, left, place, context).filter((badge) => badge !== status);
  const common = { name, nameScale, lines: fitLines(chosen, place.lines, inner, fit) };
  if (place.tags === null) {
    const thin = fitThin(card, status, wanted, room, fit);
    // Among many thin cards, the crown and the outline show the usual roles.
    const isPlain = place.height < ROLE_HEIGHT_MIN && USUAL_ROLES.includes(card.role.key);
    return { ...common, ...thin, role: isPlain ? '' : thin.role };
  }
  const [statusText = '', role = ''] = isSentinel ? [] : fitHeader(card, status, room, fit);
  const cuts = context.hasMeter ? [] : fitCuts(card.cuts, place.tags.width, fit);
  const rows = Math.round(place.tags.height / TAG_HEIGHT) - Number(context.hasMeter);
  const { width } = place.tags;
  // A Sentinel's badges are stacked, and the marks of its cuts take one of their rows.
  const badges = isSentinel
    ? wanted.slice(0, rows - Math.sign(cuts.length)).flatMap((one) => fitBadges([one], width, fit))
    : fitBadges(wanted.slice(0, rows * BADGES_MAX), width - widthOfCuts(cuts), fit);
  return { ...common, status: statusText, role, cuts, badges, icon: null };
}

function nameScaleOf({ name }: Card, { width, lines, lane }: Place, { measure }: Fit): number {
  if (lane < 0) return width > 2.8 ? NAME_SCALES.small : NAME_SCALES.thin;
  if (lines === 0) return NAME_SCALES.thin;
  const isShort =
    measure(name, true) * NAME_SCALES.large + ROLE_WIDTH <= width - 2 * paddingOf(width);
  return isShort && width >= LARGE_NAME_WIDTH_MIN ? NAME_SCALES.large : NAME_SCALES.small;
}

function fitHeader(
  card: Card,
  status: Phrase | undefined,
  room: number,
  fit: Fit,
): readonly string[] {
  const roles = wordingsOf(fit.t, card.role);
  // The replica's link shows its master.
  const role = card.role.key === 'cards.role_replicaOf' ? roles.slice(-1) : roles;
  const widthOf = (text: string): number => ITEM_GAP + fit.measure(text, true);
  const statuses = status ? wordingsOf(fit.t, status) : [];
  const isActive = status !== undefined && status.tone !== 'fact';
  return fitWordings(
    [
      { texts: statuses, widthOf, isGreedy: true },
      { texts: isActive ? [] : role, widthOf: (text) => ITEM_GAP + fit.measure(text) },
    ],
    room,
  );
}

/** A thin card has everything in its header. */
function fitThin(
  card: Card,
  status: Ranked | undefined,
  wanted: readonly Wanted[],
  room: number,
  fit: Fit,
): Omit<FittedCard, 'name' | 'nameScale' | 'lines'> {
  const cuts = fitCuts(card.cuts, room - ITEM_GAP, fit);
  const pile = card.lines.flatMap(({ kind }) => (kind === 'lost' || kind === 'atRisk' ? kind : []));
  const free = room - widthOfCuts(cuts);
  const icon = free >= ICON_WIDTH ? (pile[0] ?? null) : null;
  const width = free - (icon ? ICON_WIDTH : 0);
  const badges = fitBadges(wanted.slice(0, 1), width - ITEM_GAP, fit);
  const [statusText = '', role = ''] = badges.length > 0 ? [] : fitHeader(card, status, width, fit);
  return { status: statusText, role, cuts, badges, icon };
}

type Wanted = Ranked & { readonly isLag?: boolean };

/** The card's badges, and the important lines for which it has no room, most important first. */
function listBadges(
  card: Card,
  lines: readonly CardLine[],
  { lane, tags }: Place,
  { machine, isStaged }: CardContext,
): readonly Wanted[] {
  const important = lines.flatMap(({ kind, phrase, rank }): readonly Wanted[] => {
    if (kind === 'bars' || kind === 'keys' || kind === 'memory') return [];
    if (kind === 'cpu') return [{ ...phrase, key: 'cards.cpuBadge', rank: BADGE_RANK_MAX }];
    return rank > BADGE_RANK_MAX && lane >= 0 ? [] : [{ ...phrase, rank, isLag: kind === 'lag' }];
  });
  const place = machine ? [{ ...machine, tone: 'plain', rank: Rank.opinion } as const] : [];
  const role = lane < 0 ? [{ ...card.role, tone: 'quiet', rank: Rank.filler } as const] : [];
  const isDrawn = ({ key }: Phrase): boolean =>
    DRAWN.includes(key) && !isStaged && (tags !== null || key !== 'cards.votedFor');
  return [...card.badges, ...important, ...place, ...role]
    .filter((badge) => !isDrawn(badge))
    .toSorted((a, b) => a.rank - b.rank);
}

function fitBadges(
  wanted: readonly Wanted[],
  width: number,
  { t, measure }: Fit,
): readonly Badge[] {
  const texts = fitWordings(
    wanted.map((badge) => ({
      // A pill is read at a glance, so it never has a phrase's whole sentence.
      texts: wordingsOf(t, badge)
        .slice(-3)
        .filter((text, at, all) => at === all.length - 1 || measure(text) < PILL_TEXT_MAX),
      widthOf: (text) =>
        measure(text, badge.tone !== 'quiet') +
        (badge.tone === 'quiet' && wanted.length === 1 ? 0 : BADGE_PADDING + 0.3),
    })),
    width,
  );
  return wanted.flatMap((badge, at) => {
    const { tone, isLag = false } = badge;
    return texts[at] ? { text: texts[at], whole: longestOf(t, badge), tone, isLag } : [];
  });
}

/** Shortens a user's text, such as a key, until it fits. */
export function shortenToFit(text: string, fits: (shorter: string) => boolean): string {
  if (fits(text)) return text;
  const characters = Array.from(text);
  while (characters.length > 1 && !fits(`${characters.join('')}…`)) characters.pop();
  return `${characters.join('')}…`;
}

/** Keeps the end of a name, because the names of pods and services differ there. */
function shortenName(name: string, fits: (shorter: string) => boolean): string {
  const reverse = (text: string): string => Array.from(text).toReversed().join('');
  return reverse(shortenToFit(reverse(name), (shorter) => fits(reverse(shorter))));
}
