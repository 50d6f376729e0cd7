/**
 * Draws a script from a grammar that has both supported and unsupported constructs. A real bash runs
 * it, so every program's name and every path that is changed is a literal, and every loop ends.
 */
import { Draws } from './Draws.ts';

/** The choices are separated by ` ¦ `. `‹name›` is a further choice, and `§` stands for `$`. */
const GRAMMAR: Readonly<Record<string, string>> = {
  name: 'a ¦ b ¦ c',
  any: 'a ¦ a ¦ b ¦ b ¦ c ¦ n ¦ HOSTNAME ¦ EMPTY ¦ NO ¦ 1 ¦ 2',
  file: 'f ¦ f ¦ f ¦ f ¦ f ¦ g ¦ g ¦ g ¦ h ¦ d/f',
  small: '0 ¦ 1 ¦ 1 ¦ 2 ¦ 2 ¦ 3',
  number: '‹small› ¦ ‹small› ¦ 7 ¦ 10 ¦ 6379 ¦ 010 ¦ 0x1f ¦ n ¦ §n ¦ §{#a} ¦ §# ¦ -2 ¦ NO',
  operator: '+ ¦ - ¦ * ¦ / ¦ % ¦ ** ¦ << ¦ >> ¦ & ¦ | ¦ ^ ¦ < ¦ <= ¦ == ¦ != ¦ && ¦ ||',
  sum: `‹number› ¦ ‹number› ‹operator› ‹number› ¦ ‹number› ‹operator› ‹number› ‹operator› ‹number› ¦ (‹sum›) * 2
    ¦ n++ ¦ --n ¦ n += ‹small› ¦ n <<= 1 ¦ !‹small› ¦ ~‹small› ¦ ‹sum› ? ‹number› : ‹number› ¦ n = ‹number›, n + 1`,
  plain: 'x ¦ ab ¦ redis-0 ¦ 1.2.3.4 ¦ a:b:c ¦ 12 ¦ port ¦ A-b ¦ a,,b',
  glob: String.raw`* ¦ *- ¦ -* ¦ ? ¦ [0-9] ¦ [!a-z]* ¦ a* ¦ *b ¦ . ¦ *.* ¦ "*" ¦ \. ¦ [[:digit:]] ¦ §b ¦ "§a" ¦ :* ¦ ‹plain›`,
  parameter: `§‹any› ¦ §‹any› ¦ §{‹any›} ¦ §{‹any›:-‹plain›} ¦ §{‹any›-x y} ¦ §{‹any›:+"§a" y} ¦ §{‹name›:=‹plain›} ¦ §{#‹any›}
    ¦ §{‹any›#‹glob›} ¦ §{‹any›##‹glob›} ¦ §{‹any›%‹glob›} ¦ §{‹any›%%‹glob›} ¦ §{‹any›/‹glob›/_} ¦ §{‹any›//‹glob›/}
    ¦ §{‹any›/#‹glob›/‹plain›} ¦ §{‹any›/%‹glob›/y} ¦ §{‹any›:‹small›} ¦ §{‹any›:‹small›:‹small›} ¦ §{‹any›: -‹small›} ¦ §{‹any›:1:-1}
    ¦ §{‹any›^^} ¦ §{‹any›,} ¦ §{‹name›@Q} ¦ §@ ¦ §* ¦ §# ¦ §? ¦ §{@:‹small›:1} ¦ §{l[@]} ¦ §{l[*]} ¦ §{l[‹small›]} ¦ §{#l[@]} ¦ §{l[n-1]}
    ¦ §{l[@]:1} ¦ §{!l[@]} ¦ §{l[@]#?} ¦ §((‹sum›)) ¦ §((‹sum›)) ¦ §(‹pipe›)`,
  word: String.raw`‹plain› ¦ ‹plain› ¦ '‹plain› ‹plain›' ¦ "" ¦ ‹parameter› ¦ ‹parameter› ¦ "‹parameter›" ¦ "‹parameter›" ¦ x‹parameter›"y"
    ¦ " ‹parameter› " ¦ a\ b ¦ 'a\nb' ¦ §'a\tb' ¦ {1..3} ¦ x{a,b} ¦ {3..1} ¦ {01..03} ¦ '*' ¦ [fg] ¦ "\§a\\"`,
  regex: String.raw`a ¦ b§ ¦ ^p ¦ [0-9]+ ¦ [0-9][0-9]* ¦ a|ab ¦ a\|x ¦ \. ¦ ^§ ¦ [[:space:]] ¦ (a|b)+ ¦ \(.\)\1 ¦ .* ¦ x* ¦ [^ ]* ¦ \w\+ ¦ \d ¦ [0-9]{2} ¦ [0-9]\{2\} ¦ ‹plain›`,
  edit: String.raw`s/‹regex›/X/ ¦ s/‹regex›/[&]/g ¦ s/‹regex›//gp ¦ s/\(.\)\(.\)/\2\1/ ¦ s#‹regex›#a\nb#I ¦ /‹regex›/d ¦ /‹regex›/!d ¦ 2p ¦ §d ¦ 1,2d
    ¦ /‹regex›/s/./_/ ¦ 1i top ¦ §a end ¦ /‹regex›/c new ¦ s/a/b/2 ¦ y/a/b/ ¦ p;s/a/b/`,
  grep: '-v ¦ -c ¦ -o ¦ -oE ¦ -E ¦ -i ¦ -F ¦ -q ¦ -m1 ¦ -w ¦ -x ¦ -n ¦ -e ¦ -A1 ¦ -- ¦ -vc',
  filter: String.raw`grep ‹grep› '‹regex›' ¦ grep '‹regex›' ¦ sed '‹edit›' ¦ sed -E '‹edit›' ¦ sed -n -e '‹edit›' -e '‹edit›' ¦ cut -d: -f‹small› ¦ cut -d ' ' -f2-
    ¦ cut -c1-‹small› ¦ cut -d. -f1,3 ¦ awk '{print §‹small›}' ¦ awk -F: '{ print §NF }' ¦ awk '/a/{print §2; exit}' ¦ head -n ‹small› ¦ head -1 ¦ head -c2
    ¦ tail -n ‹small› ¦ tail -n +‹small› ¦ tail -1 ¦ tr a-z A-Z ¦ tr -d '\n' ¦ tr ':.' ' ' ¦ tr -d '[:space:]' ¦ tr -s a ¦ cat ¦ cat -n ¦ wc -l ¦ tee g`,
  source: String.raw`echo ‹word› ‹word› ¦ echo ‹word› ¦ echo -n ‹word› ¦ echo -e ‹word› ¦ printf '%s\n' ‹word› ‹word› ¦ printf '[%s]' ‹word› ‹word› ¦ cat ‹file›
    ¦ cat f ¦ printf '%3s|%-3s|%02d\n' ‹word› x ‹small› ¦ printf '%d %b' ‹word› ‹word› ¦ seq ‹small› 3 ¦ expr ‹small› + ‹word› ¦ basename ‹word› ¦ dirname a/‹plain›`,
  pipe: '‹source› ¦ ‹source› ¦ ‹source› | ‹filter› ¦ cat f | ‹filter› ¦ cat f | ‹filter› | ‹filter› ¦ ‹filter› < f',
  test: `[ ‹word› = ‹word› ] ¦ [ -z ‹word› ] ¦ [ -n "‹parameter›" ] ¦ [ ‹word› -lt ‹small› ] ¦ [ ! ‹word› ] ¦ [ -f ‹file› ] ¦ [ -s ‹file› ] ¦ [ -d d ] ¦ [ -e ‹file› -a §n -gt 1 ]
    ¦ [[ §‹any› == ‹glob› ]] ¦ [[ §‹any› =~ ^[a-z]+-([0-9]) ]] ¦ [[ §n -ge ‹small› && -n §‹any› ]] ¦ [[ §a < §b ]] ¦ (( ‹sum› )) ¦ grep -q '‹regex›' ‹file› ¦ true ¦ false ¦ ! ‹test›`,
  simple: `‹pipe› ¦ ‹pipe› ¦ ‹pipe› ¦ ‹pipe› ¦ ‹name›=‹word› ¦ ‹name›+=‹word› ¦ l=(‹word› ‹word›) ¦ l+=(‹word›) ¦ l[‹small›]=‹word› ¦ set -- ‹word› ‹word› ¦ shift ¦ unset ‹name›
    ¦ export ‹name›=‹word› ¦ ‹test›; echo §? ¦ ‹source› > g ¦ ‹source› >> ‹file› ¦ ‹source› >&2 ¦ sed -i '‹edit›' ‹file› ¦ read -r a b <<< ‹word› ¦ IFS=: read -ra l <<< ‹word›
    ¦ ‹files› ¦ ‹files›; echo §? ¦ ‹rare›`,
  files:
    'touch ‹file› ¦ mkdir -p d ¦ mkdir d ¦ cp ‹file› ‹file› ¦ mv ‹file› h ¦ cp f d ¦ rm -f ‹file› ¦ rm -rf d ¦ rm g ¦ echo *',
  rare: `set -e ¦ set -u ¦ set -f ¦ IFS=: ¦ IFS=', ' ¦ declare -A m; m[a]=1; m[b]=2; echo §{m[a]} ¦ declare -i n ¦ readonly c ¦ let n++ ¦ exec > h ¦ exit 3 ¦ unset 'l[0]'
    ¦ eval 'echo §a' ¦ a=1 bash -c 'echo §a §b §1' x y ¦ trap 'echo end' EXIT ¦ printf -v a x ¦ echo §{BASH_REMATCH[1]} ¦ cat h 2>&1 ¦ env b=2 bash -c 'echo §b'`,
  statement: `‹simple› ¦ ‹simple› ¦ ‹simple› ¦ ‹simple› ¦ ‹simple› ¦ ‹simple› ¦ ‹test› && { ‹simple›; } || echo no ¦ if ‹test›; then ‹statement›; else ‹simple›; fi
    ¦ for c in ‹word› ‹word›; do ‹statement›; done ¦ for i in 1 2 3; do ‹test› && continue; echo §i; ‹test› && break; done ¦ for ((i = 0; i < 2; i++)); do ‹simple›; done
    ¦ while read -r a b; do echo "§b|§a"; done < f ¦ case ‹word› in ‹glob›) ‹simple›;; ‹glob›|x) echo two;& *) echo other;; esac ¦ ( ‹statement›; ‹simple› ) ¦ { ‹source›; echo z; } > g
    ¦ fn() { local a=‹word› b; ‹simple›; return ‹small›; }; fn ‹word›; echo §? ¦ { cat <<EOF⏎port ‹parameter› "q" \\§a⏎EOF⏎}`,
};
const CHOICES = new Map(Object.entries(GRAMMAR).map(([name, all]) => [name, all.split(/\s+¦ /)]));
const START = String.raw`a=redis-1.svc; b='x  y:z'; n=2; l=(p 'q r'); printf 'port 6379\na b ab\n\n1.2:x\n' > f; echo ab > g`;
const END = 'echo "$a|$b|$c|$n|${l[*]}"; for i in f g h d/f; do [ -f $i ] && cat $i; done';
const DEPTH_MAX = 7;

export function generateScript(seed: number): string {
  const draws = new Draws(seed);
  const expand = (text: string, depth: number): string =>
    text.replaceAll(/‹(\w+)›/g, (_, name: string) => {
      const choices = CHOICES.get(name) ?? [];
      return expand(depth > DEPTH_MAX ? (choices[0] ?? '') : draws.pick(choices), depth + 1);
    });
  const statements = Array.from({ length: 1 + draws.below(4) }, () => expand('‹statement›', 0));
  return [START, ...statements, END].join('\n').replaceAll('§', '$').replaceAll('⏎', '\n');
}
