package export

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"thuky/data/internal/exportdir"
	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
)

// This file works out the content of files whose manifest, from an earlier release, lacks it. It builds
// their documents again from the record as it was at the export.

// unknownContent is the content of a file that the record cannot account for. It is never current.
const unknownContent content = "unknown"

// addMissingContents gives a content to each of the named files of m that lacks one.
func (f *exportFolder) addMissingContents(m *meeting.Meeting, files []string) {
	type state struct {
		seq        uint64
		isOriginal bool // see hasOriginal
	}
	contents := map[state]map[string]content{}

	for _, file := range files {
		if f.contentOf(file) != "" {
			continue
		}

		then := state{f.lastEventBeforeExport(m, file), m.IsSignedWithoutText() && f.hasOriginal(file)}
		if contents[then] == nil && then.seq > 0 {
			contents[then] = contentsByName(m.AsOf(then.seq), then.isOriginal)
		}
		name := strings.Replace(f.originalName(file), reprintSuffix[f.lang], "", 1)
		f.setContent(file, cmp.Or(findContent(contents[then], name), unknownContent))
	}
}

// lastEventBeforeExport returns the number of the last event of m before the time of a file. It returns 0
// if the manifest has another number, as it does if a restored backup has replaced that event.
func (f *exportFolder) lastEventBeforeExport(m *meeting.Meeting, file string) uint64 {
	info, err := os.Stat(filepath.Join(f.dir, file))
	if err != nil {
		return 0
	}

	noted := f.checksums[exportdir.EventPrefix+file]
	for _, step := range slices.Backward(m.Trail()) {
		if step.Event.At.After(info.ModTime()) {
			continue
		}
		if noted == "" || noted == strconv.FormatUint(step.Event.Seq, 10) {
			return step.Event.Seq
		}
		break
	}
	return 0
}

// contentsByName returns the content of each public file of m, by its name. The names of documents have no
// extension. If isOriginal is true, no document is a reprint.
func contentsByName(m *meeting.Meeting, isOriginal bool) map[string]content {
	l := m.Info.Locale.Lang()
	contents := map[string]content{jsonFileName[l]: dataContent(m), calendarFileName[l]: calendarContent(m)}

	m = minutes.WithNoticeAnswered(m, true) // the file may have had every paragraph
	for _, k := range documentKinds {
		version := m
		if isOriginal && isReprint(m, k.Name) {
			version = beforeSigning(m)
		}
		if k.Name != paper.ConfidentialKind {
			for _, d := range k.Build(version) {
				contents[d.File] = documentContent(k.Name, d)
			}
		}
	}
	return contents
}

// findContent returns the content of the named file among the results of contentsByName, or "".
func findContent(contents map[string]content, file string) content {
	extension := filepath.Ext(file)
	name := strings.TrimSuffix(file, extension)

	// In "minutes-attendance.csv", the name of a table follows that of the document.
	for extension == ".csv" && contents[name] == "" && strings.Contains(name, "-") {
		name = name[:strings.LastIndex(name, "-")]
	}
	return cmp.Or(contents[file], contents[name])
}
