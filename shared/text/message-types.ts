/** The English messages of one folder, in ICU MessageFormat. */
export type MessageSources = Readonly<Record<string, string>>;

/** A run of text in a message. A `name` is never translated by the browser. */
export type MessagePart = { readonly text: string; readonly isBold: boolean; readonly isName: boolean };

/** Formats the messages of one catalogue in the page's language. */
export type Translator<Sources extends MessageSources> = {
  <Key extends keyof Sources & string>(key: Key, ...values: ValuesFor<Sources[Key]>): string;
  /** The message split at its `<b>` and `<name>` tags, for `ui/Sentence.svelte`. */
  parts<Key extends keyof Sources & string>(key: Key, ...values: ValuesFor<Sources[Key]>): MessagePart[];
  /** For a key that came over the wire, and so cannot be type-checked. Null if the catalogue lacks it. */
  lookUp(key: string, values?: Readonly<Record<string, unknown>>): string | null;
};

/** For a union of messages, the arguments of all of them. */
type ValuesFor<Source extends string> = ValuesOf<ArgumentsIn<Source>>;

type Argument = { name: string; kind: 'plain' | 'number' | 'select' };

type ValuesOf<Found extends Argument> = [Found] extends [never]
  ? []
  : [values: { readonly [Name in Found['name']]: ValueOf<Extract<Found, { name: Name }>['kind']> }];

type ValueOf<Kind> = 'number' extends Kind
  ? number
  : 'select' extends Kind
    ? string | boolean
    : string | number;

/** Every brace switches between text and argument syntax, so a `{` in text opens an argument. */
type ArgumentsIn<
  Source extends string,
  InText extends boolean = true,
  Found extends Argument = never,
> = Source extends `${infer Before}{${infer Rest}`
  ? AfterClosingBraces<Before, InText> extends true
    ? ArgumentsIn<Rest, false, Found | ArgumentAt<Rest>>
    : ArgumentsIn<Rest, true, Found>
  : Found;

type AfterClosingBraces<Text, InText> = Text extends `${string}}${infer Rest}`
  ? AfterClosingBraces<Rest, InText extends true ? false : true>
  : InText;

type ArgumentAt<Text> = Text extends `${infer Head}}${string}`
  ? Head extends `${infer Name},${infer Format}`
    ? { name: Name; kind: Format extends `${' ' | ''}select,${string}` ? 'select' : 'number' }
    : { name: Head; kind: 'plain' }
  : never;
