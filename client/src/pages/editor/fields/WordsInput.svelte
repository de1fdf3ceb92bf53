<script lang="ts">
  import { getSession } from '../session.svelte.ts';
  import { t } from '../text/places/messages.ts';
  import { unlessEmpty } from '../values.ts';
  import Place from './Place.svelte';
  import TextInput from './TextInput.svelte';

  /** A text of the lesson's question. */
  let { name, rows = 1 }: { readonly name: 'question' | 'unit'; readonly rows?: number } = $props();

  const session = getSession();

  function onchange(text: string): void {
    const { words } = session.lesson;
    if (name === 'unit') words.unit = unlessEmpty(text);
    else words.question = text;
  }
</script>

<Place at="words.{name}">
  <TextInput label={t(`field.words.${name}`)} value={session.lesson.words[name]} {rows} {onchange} />
</Place>
