<script lang="ts">
  import { t } from './messages.ts';

  /** Names the fields of an object that the form around it does not edit. */
  let { of, edited }: { readonly of: object; readonly edited: readonly string[] } = $props();

  const SHOWN_MAX = 60;

  const fields = $derived(
    Object.entries(of).flatMap(([name, value]) => {
      if (value === undefined || edited.includes(name)) return [];
      const text = JSON.stringify(value).replaceAll('"', '');
      return text.length > SHOWN_MAX ? name : `${name} ${text}`;
    }),
  );
</script>

{#if fields.length > 0}
  <p class="text-faint break-anywhere text-xs">
    {t('preserved', { fields: fields.join('; ') })}
  </p>
{/if}
