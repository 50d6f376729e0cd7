/**
 * Matches the names of directives that hold a password. The pattern is deliberately loose, because
 * error messages quote misspelled directives, whose values are still passwords.
 */
export const SECRET_NAME = String.raw`(?:req[\w-]{0,40}pas\w*|(?:master|primary)[-_]?(?:a\w+|user)|(?:[\w-]+[-_])?pass(?:word|wd)?)`;
/** Matches the end of the name of a key, a variable or an option that holds a password. */
export const PASSWORD_KEY = String.raw`(?:pass(?:word|wd|phrase)?|[_.-]pwd?|auth|token|_secret(?:_key)?)`;
/** Matches the end of the name of a key or a field in which a command stores a password. */
export const PASSWORD_FIELD = String.raw`(?:pass(?:word|wd|phrase)|pwd|secret|api[_-]?key)`;
const SECRET_DIRECTIVE = new RegExp(
  `(?:^| )${SECRET_NAME}(?: |$)|^(?:user|rename-command)\\b`,
  'i',
);

/**
 * Whether this directive's value is a secret. The new name of a renamed command counts as a secret.
 */
export function isSecretDirective(name: string): boolean {
  // The name of a Sentinel's directive ends with a master's name, which may resemble `masterauth`.
  return SECRET_DIRECTIVE.test(name.replace(/^(sentinel \S+) .*/is, '$1'));
}

/** Whether this directive's value gets a placeholder. A user's name must keep matching its `user` directive. */
export function holdsPassword(name: string): boolean {
  return (
    (isSecretDirective(name) && !/^(?:master|primary)user$/i.test(name)) ||
    name.startsWith('sentinel rename-command')
  );
}
