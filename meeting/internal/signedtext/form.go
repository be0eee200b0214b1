package signedtext

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
)

// This file defines version 1 of the stored form, apart from the blocks.

type storedDocument struct {
	Type      string `json:"type"`
	File      string `json:"file"`
	Language  string `json:"language"`
	Letter    bool   `json:"us_letter,omitempty"`
	Landscape bool   `json:"landscape,omitempty"`
	Party     bool   `json:"party_masthead,omitempty"`
	Plain     bool   `json:"no_masthead,omitempty"`

	PageHeader []string `json:"page_header,omitempty"`
	PageFooter []string `json:"page_footer,omitempty"`
	Superior   string   `json:"superior,omitempty"`
	Agency     string   `json:"agency,omitempty"`
	Number     string   `json:"number,omitempty"`
	PlaceDate  string   `json:"place_date,omitempty"`
	Heading    string   `json:"heading,omitempty"`
	Name       string   `json:"name,omitempty"`
	Subject    []string `json:"subject,omitempty"`
	Notice     string   `json:"notice,omitempty"`

	Body     []storedBlock   `json:"body,omitempty"`
	Passages []storedPassage `json:"passages,omitempty"`

	SignatureCaption string            `json:"signature_caption,omitempty"`
	Signatures       []storedSignature `json:"signatures,omitempty"`
	Recipients       []string          `json:"recipients,omitempty"`
	Annexes          []storedAnnex     `json:"annexes,omitempty"`
}

type storedPassage struct {
	Section meeting.SectionID `json:"section"`
	Key     meeting.EntryKey  `json:"key"`
	Blocks  int               `json:"blocks"`
}

type storedSignature struct {
	Authority string `json:"authority,omitempty"`
	Office    string `json:"office,omitempty"`
	Hint      string `json:"hint,omitempty"`
	Post      string `json:"post,omitempty"`
	Name      string `json:"name,omitempty"`
	StartsRow bool   `json:"starts_row,omitempty"`
	InGrid    bool   `json:"in_grid,omitempty"`
}

type storedAnnex struct {
	Title string        `json:"title,omitempty"`
	Body  []storedBlock `json:"body,omitempty"`
}

// words holds the stored word for each value of T.
type words[T comparable] map[T]string

// valueOf returns the value that word stands for, or the zero value if there is none.
func (w words[T]) valueOf(word string) (value T) {
	for v, stored := range w {
		if stored == word {
			return v
		}
	}
	return value
}

var languages = words[lang.Lang]{lang.Vietnamese: "vi", lang.English: "en"}

func storeDocument(d Document) storedDocument {
	head := d.Letterhead
	return storedDocument{
		Type: d.Type, File: d.File, Language: languages[d.Lang],
		Letter: d.Letter, Landscape: d.Landscape, Party: d.Party, Plain: d.Plain,
		PageHeader: d.PageHeader, PageFooter: d.PageFooter,
		Superior: head.Superior, Agency: head.Agency, Number: head.Number, PlaceDate: head.PlaceDate,
		Heading: d.Heading, Name: d.Name, Subject: d.Subject, Notice: d.Notice,
		Body:             mapOrNil(d.Body, storeBlock),
		Passages:         mapOrNil(d.Passages, func(p Passage) storedPassage { return storedPassage(p) }),
		SignatureCaption: d.SignatureCaption,
		Signatures: mapOrNil(d.Signatures, func(s document.Signature) storedSignature {
			return storedSignature(s)
		}),
		Recipients: d.Receivers,
		Annexes: mapOrNil(d.Annexes, func(a document.Annex) storedAnnex {
			return storedAnnex{a.Title, mapOrNil(a.Body, storeBlock)}
		}),
	}
}

func (d storedDocument) load() Document {
	loaded := document.Document{
		File: d.File, Lang: languages.valueOf(d.Language),
		Letter: d.Letter, Landscape: d.Landscape, Party: d.Party, Plain: d.Plain,
		PageHeader: d.PageHeader, PageFooter: d.PageFooter,
		Letterhead: document.Letterhead{
			Superior: d.Superior, Agency: d.Agency, Number: d.Number, PlaceDate: d.PlaceDate,
		},
		Heading: d.Heading, Name: d.Name, Subject: d.Subject, Notice: d.Notice,
		Body:             mapOrNil(d.Body, storedBlock.load),
		SignatureCaption: d.SignatureCaption,
		Signatures: mapOrNil(d.Signatures, func(s storedSignature) document.Signature {
			return document.Signature(s)
		}),
		Receivers: d.Recipients,
		Annexes: mapOrNil(d.Annexes, func(a storedAnnex) document.Annex {
			return document.Annex{Title: a.Title, Body: mapOrNil(a.Body, storedBlock.load)}
		}),
	}
	return Document{loaded, d.Type, mapOrNil(d.Passages, func(p storedPassage) Passage { return Passage(p) })}
}

// isValid reports whether every block of d can be printed, and its passages lie within its body.
func (d storedDocument) isValid() bool {
	remaining := len(d.Body)
	for _, p := range d.Passages {
		if p.Blocks < 0 || p.Blocks > remaining {
			return false
		}
		remaining -= p.Blocks
	}
	blocks := slices.Clone(d.Body)
	for _, a := range d.Annexes {
		blocks = append(blocks, a.Body...)
	}
	return !slices.ContainsFunc(blocks, func(b storedBlock) bool { return !b.isValid() })
}
