// Package wholemeeting holds the stories of four whole meetings, from the pasted
// agenda to their documents. It has no code of its own.
//
// Each meeting is a folder of testdata. Its keys.txt has one instruction on each line:
//
//	press f4 down enter   presses these keys
//	type Kite Club        types the text
//	line Cllr Winch       types the text, and presses Enter
//	paste agenda.txt      pastes a file of the same folder
//	at 19:45              lets the clock run on to that time
//	see Declare           fails unless the screen shows the text
//
// Its facts.txt lists what the minutes must say. Each fact has a number and a name, and
// then indented patterns. In those, … is any text within a paragraph, and ¶ starts the next:
//
//	12 Garside was elected
//		has Garside…elected
//		lacks Denby was elected
//
// In both files, a line that starts with # is a comment. To see the screen after each
// instruction, pass -v and -screens. To accept changes to the documents, pass -update.
package wholemeeting
