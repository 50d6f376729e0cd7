export const english = {
  title: 'Passwords',
  checking: 'Checking that placeholders for the passwords give the same run…',
  replaced: 'The passwords are replaced with placeholders.',
  include: 'Include the real passwords',
  wouldChange:
    'Placeholders for the passwords can change the result, because a password is also used in another way, such as in a key or a script.',
  usePlaceholders: 'Use placeholders anyway',
} as const;

declare module '../../../../text/i18n/translate.ts' {
  interface PageWords {
    readonly passwords: typeof english;
  }
}
