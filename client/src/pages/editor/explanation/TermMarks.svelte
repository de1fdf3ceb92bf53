<script lang="ts">
  import { lookUp } from '#shared/base/table.ts';
  import { unmarkedTermsOf } from '#shared/teaching/terms/term-marks.ts';
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import { builtInLanguageFor, inScope, loadLanguage } from '#shared/text/scope.ts';
  import { writingOf } from '#shared/text/writing.ts';
  import { definitionOf } from '#client/src/features/explanation/definitions.ts';
  import { getSession } from '../session.svelte.ts';
  import { t } from './messages.ts';
  import { markedTexts, marksIn, setMark } from './slide-marks.ts';

  /** The words of a slide's explanation that open a definition. The author can turn each mark off, and on again. */
  type Props = {
    /** The slide's key in `words.slides`. */
    readonly id: string;
    /** Shows the marks of a translation instead, where the slide has these texts. */
    readonly translation?: { readonly language: string; readonly texts: readonly string[] };
  };
  const { id, translation }: Props = $props();
  const elementId = $props.id();

  const session = getSession();
  const { lesson } = $derived(session);
  const language = $derived(translation?.language ?? lesson.language ?? SOURCE_LANGUAGE);
  /** A language that the product lacks has English terms, as it has English pages. */
  const termLanguage = $derived(builtInLanguageFor(language)?.tag ?? SOURCE_LANGUAGE);

  let loadedLanguage = $state(SOURCE_LANGUAGE);
  $effect(() => {
    const tag = termLanguage;
    loadLanguage(tag).then(
      () => (loadedLanguage = tag === termLanguage ? tag : loadedLanguage),
      // Without the language's terms, no marks are listed.
      () => undefined,
    );
  });

  const marks = $derived.by(() => {
    if (loadedLanguage !== termLanguage) return [];
    const texts = translation?.texts ?? markedTexts(lesson).get(id) ?? [];
    return inScope({ language }, () => marksIn(texts));
  });
  const words = $derived(lookUp(lesson.words.slides ?? {}, id) ?? {});
  const unmarked = $derived(unmarkedTermsOf(words, translation?.language));
  const offInOriginal = $derived(translation === undefined ? [] : unmarkedTermsOf(words));
</script>

{#if marks.length > 0}
  <div class="v-stack contained gap-1" role="group" aria-labelledby="{elementId}-title">
    <span class="text-xs text-soft text-strong" id="{elementId}-title">{t('title')}</span>
    {#if translation === undefined}<p class="text-xs text-soft">{t('hint')}</p>{/if}
    <ul>
      {#each marks as { term, text } (term)}
        {const isLocked = $derived(offInOriginal.includes(term))}
        <li>
          <label class="text-s break-anywhere">
            <input
              type="checkbox"
              checked={!unmarked.includes(term)}
              disabled={isLocked}
              aria-labelledby="{elementId}-{term}"
              aria-describedby="{elementId}-{term}-definition"
              onchange={({ currentTarget }) =>
                setMark(lesson, id, { term, isOn: currentTarget.checked, language: translation?.language })
              }
            />
            <span>
              <span class="word" id="{elementId}-{term}" translate="no" {...writingOf(language)}>{text}</span>
              <span class="text-xs text-soft" id="{elementId}-{term}-definition">
                {isLocked ? t('offEverywhere') : definitionOf(term)}
              </span>
            </span>
          </label>
        </li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  label {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-2);
    padding-block: var(--space-1);
    line-height: 1.3;
    cursor: pointer;
  }
  input {
    width: 1.125rem;
    height: 1.125rem;
    min-height: 0;
    margin: 0;
    accent-color: var(--accent);
  }
  .word {
    margin-inline-end: var(--space-1);
  }
  :checked + span > .word {
    font-weight: 680;
    text-decoration: underline dotted var(--accent) 0.1em;
    text-underline-offset: 0.2em;
  }
</style>
