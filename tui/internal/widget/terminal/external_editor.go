package terminal

import (
	"cmp"
	"errors"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"

	tea "charm.land/bubbletea/v2"
)

// An EditedFile is a temporary file that was opened in the user's own editor.
type EditedFile struct{ path, original string }

// editedFiles holds the process's files that are neither collected nor discarded yet.
var editedFiles = struct {
	sync.Mutex
	paths map[string]bool
}{paths: map[string]bool{}}

// discardEditedFiles deletes the files that are still waiting for the user, as they are
// if the window is closed meanwhile. Their text may be confidential.
func discardEditedFiles() {
	editedFiles.Lock()
	defer editedFiles.Unlock()
	for path := range editedFiles.paths {
		_ = os.Remove(path) // the program is ending, so nobody could be told
	}
	clear(editedFiles.paths)
}

// EditExternally returns a command that writes text to a temporary file and
// opens the file in the user's own editor. When the editor exits, the command
// calls done, and sends its message to the Bubble Tea program. Unless done gets
// an error, the caller must collect or discard the file.
func EditExternally(text string, done func(EditedFile, error) tea.Msg) tea.Cmd {
	return func() tea.Msg {
		path, err := writeTemporaryFile(text)
		if err != nil {
			return done(EditedFile{}, err)
		}
		file := EditedFile{path, text}
		editedFiles.Lock()
		editedFiles.paths[path] = true
		editedFiles.Unlock()
		return execProcess(editorCommand(path), func(err error) tea.Msg {
			if err != nil {
				file.Discard()
			}
			return done(file, err)
		})()
	}
}

// Collect returns the text of f and deletes the file. If the text is unchanged, it
// keeps the file and sets pending instead. The editor may then still be open,
// because a program such as Windows 11's Notepad can pass the file to another
// process and exit at once. A file that cannot be read stays until [Run] returns.
func (f EditedFile) Collect() (edited string, pending bool, err error) {
	content, err := os.ReadFile(f.path)
	if err != nil {
		return "", false, err
	}
	if string(content) == f.original {
		return "", true, nil
	}
	f.Discard()
	return string(content), false, nil
}

// Discard deletes the file. If that fails, [Run] tries again before it returns.
func (f EditedFile) Discard() {
	if os.Remove(f.path) == nil {
		editedFiles.Lock()
		defer editedFiles.Unlock()
		delete(editedFiles.paths, f.path)
	}
}

// writeTemporaryFile writes text to a new file that only the user can read, and
// returns its path.
func writeTemporaryFile(text string) (path string, _ error) {
	f, err := os.CreateTemp("", "thuky-*.txt")
	if err != nil {
		return "", err
	}
	_, err = f.WriteString(text)
	if err = errors.Join(err, f.Close()); err != nil {
		return "", errors.Join(err, os.Remove(f.Name())) // the text may be confidential
	}
	return f.Name(), nil
}

// editorCommand returns the command that opens path in $VISUAL or $EDITOR, which
// may include arguments. The default is Notepad on Windows, and otherwise vi.
func editorCommand(path string) *exec.Cmd {
	fallback := "vi"
	if runtime.GOOS == "windows" {
		fallback = "notepad"
	}
	editor := cmp.Or(strings.TrimSpace(os.Getenv("VISUAL")), strings.TrimSpace(os.Getenv("EDITOR")), fallback)
	words := strings.Fields(editor)
	if _, err := exec.LookPath(editor); err == nil { // a path may contain spaces
		words = []string{editor}
	}
	return exec.Command(words[0], append(words[1:], path)...)
}
