// How a URL of the server names a product.

/**
 * What follows `/stock`, `/audit` or `/products`, for the store of this strategy. The products `.` and `..` go
 * in the query, because clients remove them from paths.
 */
export function productPath(product, lock) {
  const store = `lock=${encodeURIComponent(lock)}`;
  return /^\.\.?$/.test(product) ? `?product=${product}&${store}` : `/${product}?${store}`;
}
