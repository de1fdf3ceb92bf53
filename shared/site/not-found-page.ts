/**
 * A static site's `404.html`. When a program changes the `#` of a link without a query to `%23`, the host looks for a
 * file of that whole name, so only its error page can repair the link. Hosts serve it under any path, so it loads nothing.
 */
export const NOT_FOUND_PAGE = `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <title>Page not found</title>
    <script>
      const escaped = /([/]solo(?:[.]html)?[/]?)%(?:25)*23/;
      if (escaped.test(location.pathname)) location.replace(location.href.replace(escaped, '$1#'));
    </script>
  </head>
  <body style="font-family: system-ui, sans-serif; margin: 2rem">
    <h1>Page not found</h1>
    <p>Check that the link is complete, or ask your teacher for a new one.</p>
  </body>
</html>
`;
