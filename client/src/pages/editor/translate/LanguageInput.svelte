<script lang="ts">
  import { canonicalTag, namedLanguages, tagProblem } from '#shared/text/parse-language.ts';
  import { PAGE_LANGUAGES } from '../../../features/lesson-picker/lesson-languages.ts';
  import Button from '../../../ui/Button.svelte';
  import Row from '../fields/Row.svelte';
  import TextInput from '../fields/TextInput.svelte';
  import { englishName } from '../languages.ts';
  import { t } from './messages.ts';

  /** A language, typed as its English name or its tag. `onpick` returns why it is refused, or null. */
  type Props = {
    readonly label: string;
    readonly action: string;
    readonly current?: string;
    readonly onpick: (tag: string) => string | null;
  };
  let { label, action, current, onpick }: Props = $props();

  let typed = $state<string | null>(null);
  let refusal = $state<string | null>(null);
  const text = $derived(typed ?? (current === undefined ? '' : englishName(current)));
  const known = $derived([
    ...[...PAGE_LANGUAGES, current ?? []].flat().map((tag) => ({ tag, name: englishName(tag) })),
    ...namedLanguages(),
  ]);

  function pick(): string | null {
    const wanted = text.trim();
    if (wanted === '') return t('noLanguage');
    const tag =
      known.find(({ name }) => name.toLowerCase() === wanted.toLowerCase())?.tag ?? canonicalTag(wanted);
    return tag === null ? `${tagProblem(wanted) ?? ''}.` : onpick(tag);
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    refusal = pick();
    if (refusal === null) typed = null;
  }
</script>

<form class="v-stack contained" onsubmit={submit}>
  <Row>
    <TextInput
      {label}
      width={10}
      value={text}
      placeholder={t('example')}
      suggestions={[...new Set(known.map(({ name }) => name))].sort()}
      onchange={(changed) => {
        typed = changed;
        refusal = null;
      }}
    />
    <Button size="s" type="submit">{action}</Button>
  </Row>
  {#if refusal !== null}<p class="text-s text-strong text-fail break-anywhere" role="alert">{refusal}</p>{/if}
</form>

<style>
  form {
    flex: 1 1 16rem;
    align-content: start;
  }
</style>
