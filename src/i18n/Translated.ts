/**
 * The type of a translation of one panel's strings. It must have the same keys as the English
 * strings, except for keys ending in `_one`, because Chinese has no singular form.
 */
export type Translated<English> = {
  readonly [K in keyof English as K extends `${string}_one` ? never : K]: string;
};
