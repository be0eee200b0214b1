package command

import (
	"maps"
	"path"
	"slices"
	"strings"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
)

// exportableKinds returns the types of document and of bundle.
func exportableKinds() []string { return append(export.Papers(), paper.BundleKinds()...) }

// allDocumentFileNames returns the file name of every type of document, in the
// language l. The help lists these as the values of the --paper flag.
func allDocumentFileNames(l lang.Lang) []string {
	return slice.Map(exportableKinds(), func(kind string) string { return paper.FileName(kind)[l] })
}

// documentNameCompletions returns the shell completions for the --paper flag,
// which selects documents to export. The documents' file names come first,
// followed by their internal type names.
func (p *program) documentNameCompletions() []string {
	names := allDocumentFileNames(p.lang)
	others := slices.DeleteFunc(exportableKinds(), func(kind string) bool { return slices.Contains(names, kind) })
	return append(names, others...)
}

// parseDocumentNames converts the values of the --paper flag to the types of
// document to export. An unknown value is a usage error.
//
// A type may have several files, such as one ballot paper for each vote. If the
// values name only some of them, files maps the type to those file names.
func (p *program) parseDocumentNames(
	m *meeting.Meeting, values []string,
) (kinds []string, files map[string][]string, err error) {
	files = map[string][]string{}
	for _, value := range values {
		if kind, ok := findDocumentKind(value); ok {
			kinds = append(kinds, kind)
		} else if kind, ok := findDocumentKindByFileName(m, value); ok {
			files[kind] = append(files[kind], value)
		} else {
			return nil, nil, unknownDocumentError(value, p.lang)
		}
	}
	for _, kind := range kinds {
		delete(files, kind) // the whole type is wanted
	}
	return append(kinds, slices.Sorted(maps.Keys(files))...), files, nil
}

// unknownDocumentError returns the usage error for a value of --paper that names no
// document. It suggests the nearest name, if one is near, and then lists them all.
func unknownDocumentError(value string, l lang.Lang) error {
	nearest, names := nearestDocumentName(value, l), allDocumentFileNames(l)
	if nearest == "" {
		return unknownValueError("--paper", value, names)
	}
	return usageError(lang.Text{
		"Giá trị “%s” của --paper không hợp lệ. Có phải là “%s” không? Các tên hợp lệ: %s.",
		"Invalid value “%s” for --paper. Did you mean “%s”? The valid names are: %s.",
	}, value, nearest, strings.Join(names, ", "))
}

// nearestDocumentName returns the name of a document that value most likely misspells,
// or "" if none is near. Of equally near names, it prefers those in the language l, and
// then the more important document, so that "bien-ban" means the minutes.
func nearestDocumentName(value string, l lang.Lang) (nearest string) {
	typed := export.Slug(strings.TrimSuffix(value, path.Ext(value)))
	if len(typed) < 5 { // a few letters are near a part of many names
		return ""
	}

	allowed := (len(typed) - 1) / 3 // two for "mintues", where a swap counts twice
	names := slices.Concat(
		allDocumentFileNames(l), allDocumentFileNames(lang.English), allDocumentFileNames(lang.Vietnamese))
	for _, known := range names {
		if slips := name.Slips(known, typed); slips <= allowed {
			nearest, allowed = known, slips-1
		}
	}
	return nearest
}

// findDocumentKind looks up a type of document by its own name, its file name
// or its name on screen, in either language. It ignores case, diacritics and
// punctuation.
func findDocumentKind(value string) (kind string, ok bool) {
	return findKindAmong(export.Papers(), value)
}

// findKindAmong is like findDocumentKind for the given types of document or bundle.
func findKindAmong(kinds []string, value string) (kind string, ok bool) {
	slug := export.Slug(value)
	matches := func(known string) bool { return slug != "" && export.Slug(known) == slug }
	if i := slices.IndexFunc(kinds, matches); i >= 0 {
		return kinds[i], true
	}
	for _, nameOf := range []func(string) lang.Text{paper.FileName, paper.Title} {
		for _, kind := range kinds {
			translations := nameOf(kind)
			if slices.ContainsFunc(translations[:], matches) {
				return kind, true
			}
		}
	}
	return "", false
}

// findDocumentKindByFileName returns the type of the document that m exports
// under the given file name. ok is false if there is none. It needs m because
// file names can contain the meeting's own terms or the name of a vote.
func findDocumentKindByFileName(m *meeting.Meeting, file string) (kind string, ok bool) {
	for _, k := range paper.Kinds() {
		if slices.ContainsFunc(k.Build(m), func(d paper.Document) bool { return d.File == file }) {
			return k.Name, true
		}
	}
	return "", false
}
