/** Chooses a height at which every step of a figure can be read. */
import { isComplete, type Room } from '../../charts/lanes/layoutLanes.ts';
import { translatorFor } from '../../../text/i18n/translate.ts';
import type { FigureRooms } from './FigurePicture.tsx';
import { LANGUAGE_TAGS, type SiteLanguage } from '../words.ts';
import { arrangeAll, shapesOf, type Shapes } from '../../views/picture/cards/arrangeCards.ts';
import type { CardsModel } from '../../views/picture/cards/CardsModel.ts';
import { fitWith } from '../../views/picture/cards/useFit.ts';
import type { PlayedStep } from './playSteps.ts';

/** The width of a figure on a desktop and on a phone, and the least font size of its cards there. */
const SCREENS = {
  wide: { widthPx: 700, basePx: 14, leastPx: 14 },
  narrow: { widthPx: 340, basePx: 14, leastPx: 12.5 },
};
const HEIGHTS_PX = Array.from({ length: 32 }, (_, at) => 140 + 20 * at);
/** The least height leaves no room around the cards, so a figure is this many steps higher. */
const SPARE_STEPS = 1;
/** The height that the labels of the mesh and the cards of a diagram need. */
const DRAWING_HEIGHT_PX = { wide: 320, narrow: 380 };
/** On a phone, the client of a migration is above its two nodes. */
const MIGRATION_HEIGHT_PX = { wide: 340, narrow: 520 };
/** Many steps have the same shapes, also in different figures and languages. */
const knownFits = new Map<string, boolean>();

export function chooseRooms(steps: readonly PlayedStep[], language: SiteLanguage): FigureRooms {
  const models = steps.flatMap(({ model, mesh, diagram }) => (mesh || diagram ? [] : model));
  const hasMigration = steps.some(({ diagram }) => diagram?.summary.migration);
  const drawingPx = hasMigration ? MIGRATION_HEIGHT_PX : DRAWING_HEIGHT_PX;
  const least = (size: keyof FigureRooms): Room => {
    const screen = SCREENS[size];
    const leastPx = models.length < steps.length ? drawingPx[size] : 0;
    const rooms = HEIGHTS_PX.map((heightPx) => ({ ...screen, heightPx }));
    const fits = (one: Room): boolean => models.every((model) => fitsIn(one, model, language));
    const at = rooms.findIndex(fits);
    const roomy = rooms.slice(at + SPARE_STEPS).filter(({ heightPx }) => heightPx >= leastPx);
    const room = at < 0 ? undefined : (roomy.find(fits) ?? rooms[at]);
    if (room === undefined)
      throw new Error(`a figure does not fit a width of ${screen.widthPx} px`);
    return room;
  };
  return { wide: least('wide'), narrow: least('narrow') };
}

export function fitsIn(room: Room, model: CardsModel, language: SiteLanguage): boolean {
  const shapes = shapesOf(model, fitWith(translatorFor(LANGUAGE_TAGS[language])));
  const key = JSON.stringify([shapes, room]);
  const fits = knownFits.get(key) ?? shapesFit(shapes, room);
  knownFits.set(key, fits);
  return fits;
}

function shapesFit(shapes: Shapes, room: Room): boolean {
  const { layout } = arrangeAll(shapes, room);
  const fits = layout.height * layout.fontPx <= room.heightPx + 0.5;
  return fits && isComplete(shapes.plain, layout);
}
