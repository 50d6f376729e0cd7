/**
 * The type of a translation of one panel's strings: exactly the English keys. Chinese has no
 * singular form, so keys ending in `_one` are omitted.
 */
export type Translated<English> = {
  readonly [K in keyof English as K extends `${string}_one` ? never : K]: string;
};
