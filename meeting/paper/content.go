package paper

import (
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
)

// Document is the content of one document, from its letterhead to its list of
// recipients, independent of any file format. All text is in NFC and has no
// control characters.
//
// Package [document] describes its fields, and those of the other types of its
// content.
type Document = document.Document

// DraftMark is printed at the top of a document that is not ready to be signed.
var DraftMark = lang.Text{"DỰ THẢO", "DRAFT"}
