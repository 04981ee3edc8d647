/** Downloads a static file of the app, such as the outlines of a map. */
export async function loadAsset(url: string): Promise<string> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url} could not be loaded (HTTP ${response.status}). Reload the page.`);
  return response.text();
}
