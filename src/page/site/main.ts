/**
 * The script of every page of the guide and the manual. It runs before the first paint, so it only
 * applies the playground's theme and, with `?embed`, hides all but an answer's figure. The search and the figures are fetched when they are needed,
 * and the site is cached for offline use once the reader pauses.
 */
import '../app/theme.css';
import './figure/figure.css';
import './site.css';
import './embed/embed.css';
import { trustOwnScripts } from '../app/startup/trustOwnScripts.ts';
import { cacheSite } from '../store/cacheSite.ts';
import { recallText } from '../store/remembered.ts';
import { reportHeight } from './embed/reportHeight.ts';

/** A figure starts to load when it is this close to the window. */
const NEARBY = '100% 0px';
/** Loading would make scrolling stutter, so it waits until the page has stood still for this long. */
const STILL_MS = 150;
/** Caching would compete with the figures and the search, so it waits for a pause of this length. */
const QUIET_MS = 3_000;

for (const name of ['theme', 'motion']) {
  const value = recallText(name, 'system');
  if (value !== 'system') document.documentElement.dataset[name] = value;
}

const isAnswer = 'answer' in document.body.dataset;
const canEmbed = isAnswer && new URLSearchParams(location.search).has('embed');
const embedded = document.querySelector<HTMLElement>(canEmbed ? 'figure' : '[data-embed] figure');
if (embedded !== null) void embed(embedded);

const offer = document.querySelector<HTMLTextAreaElement>('.embed-offer textarea');
offer
  ?.closest('details')
  ?.addEventListener(
    'toggle',
    () => void import('./embed/offerEmbedCode.ts').then((part) => part.offerEmbedCode(offer)),
    { once: true },
  );

// A released address such as `questions.html#psync` opens the page of that answer.
const answer = document.getElementById(location.hash.slice(1));
if (answer?.matches('[data-subject] a')) location.replace((answer as HTMLAnchorElement).href);

const search = document.querySelector('search');
search?.addEventListener(
  'focusin',
  () => void import('./search/startSearch.ts').then(({ startSearch }) => startSearch(search)),
  { once: true },
);

const waiting = new Set<Element>();
const starts: Promise<void>[] = [];
let timer = 0;
const nearby = new IntersectionObserver(
  (entries) => {
    for (const { target, isIntersecting } of entries)
      if (isIntersecting) waiting.add(target);
      else waiting.delete(target);
    startWhenStill();
  },
  { rootMargin: NEARBY },
);
for (const figure of document.querySelectorAll('figure[data-model]')) nearby.observe(figure);
addEventListener('scroll', startWhenStill, { passive: true });

// A failure (plain HTTP, private window, full disk) only disables offline use.
// The reader of an article has not asked for the whole site.
if (embedded === null) addEventListener('load', () => void cacheWhenQuiet().catch(() => {}));

async function embed(figure: HTMLElement): Promise<void> {
  document.documentElement.dataset['embed'] = '';
  // A link must not open the playground inside the article's iframe.
  document.head.append(Object.assign(document.createElement('base'), { target: '_blank' }));
  try {
    if (!isAnswer) await (await import('./embed/startEmbed.tsx')).startEmbed(figure);
  } catch {
    figure.dataset['status'] = 'failed';
  }
  await reportHeight(figure);
}

function startWhenStill(): void {
  clearTimeout(timer);
  timer = window.setTimeout(() => {
    for (const figure of waiting) starts.push(start(figure as HTMLElement));
  }, STILL_MS);
}

async function start(figure: HTMLElement): Promise<void> {
  waiting.delete(figure);
  nearby.unobserve(figure);
  try {
    await (await import('./figure/startFigure.tsx')).startFigure(figure);
  } catch {
    // A script could not be fetched, or the host's security policy forbids workers.
    figure.dataset['status'] = 'failed';
  }
}

async function cacheWhenQuiet(): Promise<void> {
  let isActive = true;
  for (const type of ['scroll', 'pointerdown', 'keydown'])
    addEventListener(type, () => (isActive = true), { passive: true });
  while (isActive) {
    isActive = false;
    await new Promise((resolve) => setTimeout(resolve, QUIET_MS));
    await Promise.all(starts);
  }
  const { root = '' } = document.body.dataset;
  trustOwnScripts(root);
  await cacheSite(root);
}
