/** The side of the square in which the crown is drawn. */
export const CROWN_SIZE = 20;

/** The SVG path of a master's crown. */
export const CROWN_OUTLINE = 'M2 15.5L.5 5.5L6 9.5L10 3L14 9.5L19.5 5.5L18 15.5Z';
