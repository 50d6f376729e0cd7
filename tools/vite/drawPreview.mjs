import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Resvg } from '@resvg/resvg-js';
import satori from 'satori';
import { shardMark } from '../../src/page/charts/shardMark.ts';
import { CROWN_OUTLINE } from '../../src/page/charts/crownOutline.ts';
import { gapOutline } from '../../src/page/charts/gapOutline.ts';
import { hasSlots } from '../../src/model/protocol/deployment.ts';
import { castOf, isStopped, lanesOf, premiseOf } from '../../src/model/formats/lessons/castOf.ts';
import { ROOT } from '../../bin/run.mjs';

/** @typedef {import('../../src/model/formats/lessons/Lesson.ts').Lesson} Lesson */
/** @typedef {import('../../src/model/formats/lessons/castOf.ts').Actor} Actor */
/** @typedef {{ type: string, props: object }} Box */

/** The image size that chat apps show without cropping. */
const SIZE = { width: 1_200, height: 630 };
/** Titles with more characters than this use a smaller font and wrap to a second line. */
const LONG = 36;
/** The height of all lanes together, and the most lanes and nodes in a lane that stay legible. */
const LANES = { height: 290, count: 4, nodes: 4 };

const require = createRequire(import.meta.url);
const FONT_FILES = {
  400: require.resolve('@fontsource/inter/files/inter-latin-400-normal.woff2'),
  600: require.resolve('@fontsource/inter/files/inter-latin-600-normal.woff2'),
};
const fonts = /** @type {const} */ ([400, 600]).map((weight) => ({
  name: 'Inter',
  weight,
  data: readFileSync(FONT_FILES[weight]),
}));

/**
 * Draws a lesson's preview image, which shows its title, its nodes and its first fault.
 *
 * @param {Lesson} lesson
 * @returns {Promise<Buffer>} a PNG, because chat apps do not show SVG
 */
export async function drawPreview(lesson) {
  const { en: question } = lesson.title;
  const premise = premiseOf(lesson);
  const colours = { background: colourOf('backdrop'), color: colourOf('ink') };
  const page = box({ ...SIZE, ...colours, flexDirection: 'column', padding: '44px 64px' }, [
    box({ fontSize: 34, color: colourOf('ink-2') }, 'Slotscope'),
    box({ fontSize: question.length > LONG ? 62 : 76, fontWeight: 600, lineHeight: 1.2 }, question),
    drawLanes(castOf(premise), hasSlots(premise.setup)),
  ]);
  // Satori expects React elements, but reads only their `type` and `props`.
  const svg = await satori(/** @type {never} */ (page), { ...SIZE, fonts });
  // Satori has converted the text to paths, and Resvg would scan the system's fonts for each picture.
  return new Resvg(svg, { font: { loadSystemFonts: false } }).render().asPng();
}

/** @param {import('react').CSSProperties} style @param {string | Box[]} [children] @returns {Box} */
function box(style, children) {
  return {
    type: 'div',
    props: { style: { display: 'flex', boxSizing: 'border-box', ...style }, children },
  };
}

/** @param {number} width @param {number} height @param {object[]} paths @returns {Box} */
function drawing(width, height, paths, viewBox = `0 0 ${width} ${height}`) {
  const children = paths.map((props) => ({ type: 'path', props }));
  return { type: 'svg', props: { width, height, viewBox, children } };
}

/** The clients, and a lane for each of the first shards. @param {readonly Actor[]} cast @param {boolean} hasMap */
function drawLanes(cast, hasMap) {
  const lanes = lanesOf(cast).slice(0, LANES.count);
  const sentinels = cast.filter(({ shard }) => shard < 0).slice(0, 7);
  const pitch = Math.min(150, LANES.height / (lanes.length + Math.sign(sentinels.length)));
  const [height, range] = [pitch * lanes.length, pitch * 0.7];
  const hues = lanes.map((lane) => colourOf(`shard-${shardMark(lane[0]?.shard ?? 0).hue}`));
  const bands = hues.flatMap((hue, at) => {
    const [a, b] = [height * 0.15 + at * range, at * pitch + 4];
    const [c, d, e, f] = [a + range - 4, b + pitch - 8, a + range / 2 - 2, b + pitch / 2 - 4];
    return [
      { d: `M0 ${a}C70 ${a} 70 ${b} 140 ${b}V${d}C70 ${d} 70 ${c} 0 ${c}Z`, fill: `${hue}22` },
      { d: `M0 ${e}C70 ${e} 70 ${f} 140 ${f}`, fill: 'none', stroke: hue, strokeWidth: 4 },
    ];
  });
  const map = hues.map((hue) => box({ ...frame(hue, 8), width: 34, flexGrow: 1, margin: 2 }));
  const card = { ...frame(colourOf('paper'), 22, colourOf('line-2')), height: height * 0.7 + 24 };
  const clients = box({ ...card, alignItems: 'center', padding: '8px 10px', fontSize: 32 }, [
    box({ margin: '0 14px', fontWeight: 600 }, 'Clients'),
    box({ flexDirection: 'column', height: '100%' }, hasMap ? map : []),
  ]);
  const rows = lanes.map((lane, at) => drawLane(lane, hues[at] ?? '', pitch));
  const column = box({ flexDirection: 'column', flexGrow: 1 }, rows);
  const circles = sentinels.flatMap((actor) => drawNode(actor, colourOf('ink'), pitch * 0.7));
  return box({ flexDirection: 'column', margin: 'auto 0' }, [
    box({ alignItems: 'center' }, [clients, drawing(140, height, bands), column]),
    box({ justifyContent: 'flex-end', gap: 32, marginTop: sentinels.length && 12 }, circles),
  ]);
}

/** @param {readonly Actor[]} lane @param {string} hue @param {number} pitch */
function drawLane(lane, hue, pitch) {
  const parts = lane.slice(0, LANES.nodes).flatMap((actor, at) => {
    const link = box({ width: 16, height: 4, flexGrow: Math.sign(at), background: hue });
    return [link, ...drawNode(actor, hue, Math.min(84, pitch - 26))];
  });
  const tint = { background: `${hue}22`, borderRadius: '0 22px 22px 0', alignItems: 'center' };
  return box({ ...tint, height: pitch - 8, margin: '4px 0', paddingRight: 16 }, parts);
}

/** A node, and the gap beside it if it is cut off. @param {Actor} actor @param {string} hue @param {number} height */
function drawNode({ name, shard, isMaster, fate }, hue, height) {
  const [paper, ink] = [colourOf('paper'), isStopped(fate) ? colourOf('ink-3') : hue];
  const isSolid = isMaster && shard >= 0 && !isStopped(fate);
  const crown = [{ d: CROWN_OUTLINE, fill: paper }];
  const cross = [
    { d: 'M10 0a10 10 0 1 0 0 20a10 10 0 1 0 0-20', fill: colourOf('ink') },
    { d: 'M6.5 6.5l7 7m0-7l-7 7', stroke: paper, strokeWidth: 2 },
  ];
  const glyph = isStopped(fate) ? [cross] : isSolid ? [crown] : [];
  const look = frame(isSolid ? hue : paper, shard < 0 ? height : 16, ink, isStopped(fate));
  const size = { height, minWidth: shard < 0 ? height : 140, padding: '0 14px', gap: 14 };
  const text = { color: isSolid ? paper : ink, fontSize: 32, fontWeight: 600 };
  const node = box({ ...look, ...size, ...text, alignItems: 'center', justifyContent: 'center' }, [
    box({}, name),
    ...glyph.map((paths) => drawing(32, 32, paths, '0 0 20 20')),
  ]);
  const gap = {
    d: gapOutline({ x: 30, y: 0 }, { x: 30, y: height + 18 }, 26),
    fill: colourOf('gap'),
  };
  return fate === 'cut' ? [node, drawing(60, height + 18, [gap])] : [node];
}

/** @param {string} background @param {number} borderRadius */
function frame(background, borderRadius, line = background, isDashed = false) {
  return { background, borderRadius, border: `3px ${isDashed ? 'dashed' : 'solid'} ${line}` };
}

const theme = readFileSync(join(ROOT, 'src/page/app/theme.css'), 'utf8');

/** Reads a colour from the page's light theme. @param {string} name */
function colourOf(name) {
  const colour = new RegExp(`--${name}: light-dark\\((#\\w+)`).exec(theme)?.[1];
  if (colour === undefined) throw new Error(`src/page/app/theme.css has no colour --${name}`);
  return colour;
}
