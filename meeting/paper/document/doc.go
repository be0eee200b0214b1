// Package document defines a document of a meeting, independent of any file
// format. Package paper builds documents and has an alias for each name here.
// Package data/export renders them.
//
// A [Document] has a [Letterhead], a body of [Block] values, signatures and
// annexes. A block is a [Heading], [Paragraph], [Item], [Table], [Sheet], [Plate]
// or [Break].
//
// Its tests are in data/export/formats_test.go.
package document
