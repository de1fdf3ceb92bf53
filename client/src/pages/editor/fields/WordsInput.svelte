<script lang="ts">
  import { t as formText } from '../forms/messages.ts';
  import { getSession } from '../session.svelte.ts';
  import { t } from '../text/places/messages.ts';
  import Place from './Place.svelte';
  import TextInput from './TextInput.svelte';

  type Required = 'title' | 'question' | 'explains' | 'decides' | 'hint' | 'interview' | 'answer';

  /** One of the lesson's own texts. */
  let {
    name,
    rows = 1,
  }: { readonly name: Required | 'headline' | 'solution' | 'unit'; readonly rows?: number } = $props();

  const PRIVATE = ['hint', 'interview', 'answer'];

  const session = getSession();

  function onchange(text: string): void {
    const { words } = session.lesson;
    if (name === 'headline' || name === 'solution' || name === 'unit')
      words[name] = text === '' ? undefined : text;
    else words[name] = text;
  }
</script>

<Place at="words.{name}">
  <TextInput
    label={t(`field.words.${name}`)}
    value={session.lesson.words[name]}
    {rows}
    {onchange}
    {...PRIVATE.includes(name) && { hint: formText('private') }}
  />
</Place>
