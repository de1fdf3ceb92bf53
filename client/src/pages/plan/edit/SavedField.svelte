<script lang="ts">
  import Field from '#client/src/ui/Field.svelte';

  /** A field that saves each valid change. What is being typed stays as it is, although the saved value is trimmed. */
  type Props = {
    readonly label: string;
    readonly value: string;
    readonly placeholder?: string;
    readonly inputmode?: 'numeric';
    /** What is wrong with a text, or null. */
    readonly check: (text: string) => string | null;
    readonly onsave: (text: string) => void;
  };
  const { value, check, onsave, ...field }: Props = $props();

  let typed = $state<string | null>(null);
  const error = $derived(typed === null ? null : check(typed));

  function type(text = ''): void {
    typed = text;
    if (error === null) onsave(text);
  }

  function onblur(): void {
    if (error === null) typed = null;
  }
</script>

<Field {...field} dir="auto" autocomplete="off" {error} {onblur} bind:value={() => typed ?? value, type} />
