/** The value of a key, which is computed on first use. */
export function remembered<K, V>(
  values: { get(key: K): V | undefined; set(key: K, value: V): unknown },
  key: K,
  compute: () => NoInfer<V>,
): V {
  let value = values.get(key);
  if (value === undefined) values.set(key, (value = compute()));
  return value;
}
