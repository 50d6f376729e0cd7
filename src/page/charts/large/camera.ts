/** The zoom camera for a large cluster. As it zooms in, the dots grow and get their nodes' names. */
import type { NodePoint, Point } from '../hitTest.ts';
import { findPlace } from './findPlace.ts';
import type { LargeLayout } from './largeLayout.ts';

export interface Camera {
  /** The zoom factor. At 1, the whole cluster is visible. */
  readonly zoom: number;
  /** The scroll offset within the zoomed layout, in px. */
  readonly x: number;
  readonly y: number;
}

export const WHOLE: Camera = { zoom: 1, x: 0, y: 0 };

/** The layout after zooming and panning. `places` also has the nodes that are out of view. */
export interface LargeView extends LargeLayout {
  readonly inView: readonly NodePoint[];
  /** The radius of a dot, in px. */
  readonly radius: number;
  /** The font size of names and labels. */
  readonly fontPx: number;
  /** Whether the dots are large enough to contain their nodes' names. */
  readonly hasNames: boolean;
}

const PITCH_NEAREST = 84;
const FONT_PX = 13;
/** The node spacing, in font sizes, at which a name such as `AB/1` fits into its dot. */
const PITCH_NAMES = 3;
/** A dot's radius as a share of the node spacing, without a name and with one. */
const RADIUS_PLAIN = 0.36;
const RADIUS_NAMED = 0.44;

export function zoomMax({ pitch }: LargeLayout): number {
  return Math.max(1, PITCH_NEAREST / pitch);
}

/** Clamps the camera's zoom and keeps it within the layout's edges. */
export function bounded(layout: LargeLayout, camera: Camera): Camera {
  const zoom = Math.max(1, Math.min(zoomMax(layout), camera.zoom));
  const within = (at: number, size: number): number => Math.max(0, Math.min(size * (zoom - 1), at));
  return { zoom, x: within(camera.x, layout.width), y: within(camera.y, layout.height) };
}

/** Zooms while keeping the given point fixed. */
export function zoomAt(layout: LargeLayout, camera: Camera, at: Point, factor: number): Camera {
  const { zoom } = bounded(layout, { ...camera, zoom: camera.zoom * factor });
  const by = zoom / camera.zoom;
  return bounded(layout, {
    zoom,
    x: (camera.x + at.x) * by - at.x,
    y: (camera.y + at.y) * by - at.y,
  });
}

export function panBy(layout: LargeLayout, camera: Camera, dx: number, dy: number): Camera {
  return bounded(layout, { ...camera, x: camera.x - dx, y: camera.y - dy });
}

/** Returns the same camera if the node is in view, otherwise one that is centred on the node. */
export function bringIntoView(layout: LargeLayout, camera: Camera, node: number): Camera {
  const place = findPlace(layout.places, node);
  if (place === undefined) return camera;
  const x = place.x * camera.zoom - camera.x;
  const y = place.y * camera.zoom - camera.y;
  if (x >= 0 && y >= 0 && x <= layout.width && y <= layout.height) return camera;
  return panBy(layout, camera, layout.width / 2 - x, layout.height / 2 - y);
}

/** @param textScale the magnification of text, which is more than 1 in presentation mode */
export function viewOf(layout: LargeLayout, { zoom, x, y }: Camera, textScale = 1): LargeView {
  const { width, height } = layout;
  const pitch = layout.pitch * zoom;
  const places = layout.places.map((place) => ({
    index: place.index,
    x: place.x * zoom - x,
    y: place.y * zoom - y,
  }));
  const isIn = (at: number, size: number): boolean => at > -pitch / 2 && at < size + pitch / 2;
  const fontPx = Math.round(FONT_PX * textScale);
  const hasNames = pitch >= PITCH_NAMES * fontPx;
  return {
    width,
    height,
    pitch,
    places,
    inView: places.filter((place) => isIn(place.x, width) && isIn(place.y, height)),
    columns: layout.columns.map(({ left, right }) => ({
      left: left * zoom - x,
      right: right * zoom - x,
    })),
    radius: Math.max(1, pitch * (hasNames ? RADIUS_NAMED : RADIUS_PLAIN)),
    fontPx,
    hasNames,
  };
}
