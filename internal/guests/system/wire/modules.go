package wire

// Kinds about the files of the Go modules from which a test binary is built. Name is a path below ModuleRoot. The
// answer to an effect is a batch, which is empty at the end.
const (
	Modules    Kind = iota + 32 // event, before Boot: ModuleRoot has such files; Name: the folder of the tested module in it
	ModuleName                  // effect; the answer has a ModuleFile if the path exists
	ModuleList                  // effect; the answer has a ModuleFile for each name in a folder, from the index N on
	ModuleRead                  // effect; the answer has Content from the offset N on, or a Content with only an Errno
	ModuleFile                  // see NewModuleFile
)

// ModuleRoot is the folder in which each source file has the name that -trimpath gives it. It equals suite.SourceRoot.
const ModuleRoot = "/src"

// MaxModuleFile is the size of the largest one that can be opened, as it is then held in memory.
const MaxModuleFile = 256 << 20

// NewModuleFile describes a name in a folder. It has a Mode, the size N, and as Data the target of a symbolic link.
func NewModuleFile(name string, mode uint32, size int64, target string) *Message {
	return &Message{Kind: ModuleFile, Name: name, Local: Addr(mode), N: size, Data: []byte(target)}
}
