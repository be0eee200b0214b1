package terminal

import "golang.org/x/sys/windows"

// hasConsoleWindow asks for the class of the window that shows the program. Other terminals have the console work for them behind
// a window of another class; that they name themselves in the environment (WT_SESSION) fails them after a double click.
func hasConsoleWindow() bool {
	window, _, _ := windows.NewLazySystemDLL("kernel32.dll").NewProc("GetConsoleWindow").Call()
	var class [64]uint16
	n, err := windows.GetClassName(windows.HWND(window), &class[0], int32(len(class)))
	return err == nil && windows.UTF16ToString(class[:n]) == "ConsoleWindowClass"
}

var executionState = windows.NewLazySystemDLL("kernel32.dll").NewProc("SetThreadExecutionState")

// StayAwake starts the system's count until the screen goes dark, or the computer to sleep, anew. Nothing is left set once it is no longer
// called.
func StayAwake() {
	const system, display = 1, 2
	_, _, _ = executionState.Call(system | display) // there is no other way to try
}
