import { GALLERY_LINK, layoutStore, NO_LINK, useLayout } from './layout.ts';

/** The top bar's places. Each but the playground is one of `OVERLAYS`. */
export const PLACES = ['play', 'learn', 'runs', 'test'] as const;
export type PlaceName = (typeof PLACES)[number];

/** Whether Experiment last showed the gallery, and not one experiment. Its tab returns to that view. */
let isGalleryLast = true;

export function usePlace(): PlaceName {
  return useLayout(({ dialog }) => PLACES.find((place) => place === dialog) ?? 'play');
}

/** Unlike `openDialog`, this does not take the tested deployment along from Test. */
export function openPlace(place: Exclude<PlaceName, 'learn'>): void {
  if (place === 'runs' && isGalleryLast) return openGallery();
  const dialog = place === 'play' ? null : place;
  if (dialog !== layoutStore.getState().dialog)
    layoutStore.setState({ dialog, isFromTest: false, ...NO_LINK, setupSection: null });
}

export function openGallery(): void {
  const link = { ...NO_LINK, dialogLink: GALLERY_LINK };
  layoutStore.setState({ dialog: 'runs', isFromTest: false, ...link, setupSection: null });
}

export function noteExperimentView(isGallery: boolean): void {
  isGalleryLast = isGallery;
}
