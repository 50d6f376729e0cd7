/** Each name is a duration followed by the unit in which it is given. Virtual time is in µs. */
export const SECOND_US = 1_000_000;
export const MINUTE_US = 60_000_000;
export const HOUR_US = 3_600_000_000;
export const DAY_US = 86_400_000_000;
export const SECOND_MS = 1_000;
export const DAY_MS = 86_400_000;
export const DAY_S = 86_400;
