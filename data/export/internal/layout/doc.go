// Package layout decides how a document looks, once for all formats.
//
// A [Typography] defines the page and the paragraph styles of one country, and
// a [Page] applies it to a document. The other files arrange letterheads,
// lists, tables and signatures, and say which blocks must share a page. The
// package for each format only translates these decisions.
//
// Its tests are in data/export/internal/layout*_test.go.
package layout
